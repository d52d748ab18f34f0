import { implement } from "#shared/domain/implement";
import { ACTIVE_STATUSES } from "../../model.ts";
import { bookings } from "../../repository.ts";

export const getNext = implement("booking.getNext", async ({ params, store, now }) => {
  const statuses = ACTIVE_STATUSES.filter((status) => status !== "pending_payment");
  const next = await bookings(store.db).findOne(
    { userId: params.userId, to: { $gt: now }, status: { $in: statuses } },
    { sort: { from: 1, _id: 1 } },
  );
  if (!next) return { booking: null };
  const { _id: id, buildingId, resourceName, status } = next;
  const [from, to] = [next.from.toISOString(), next.to.toISOString()];
  return { booking: { id, buildingId, resourceName, from, to, status } };
});
