import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { identity, mapPage } from "#backbone/contracts";
import { type Actor, isResidentOf, isStaffOf, visibleTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type BookingDoc, viewBooking } from "../../model.ts";
import { namesOfBookings } from "../../names.ts";

export const list = implement("booking.list", async (context) => {
  const { params, actor, reads } = context;
  const { buildingId, resourceId, status, statuses, from, to } = params;
  const filter: Filter<BookingDoc> = {
    ...visible(actor, buildingId),
    ...(resourceId !== undefined && { resourceId }),
    ...(status !== undefined && { status }),
    ...(statuses !== undefined && { $and: [{ status: { $in: statuses } }] }),
    ...(from !== undefined && { to: { $gt: new Date(from) } }),
    ...(to !== undefined && { from: { $lt: new Date(to) } }),
  };
  const page = await reads.page(filter, params, identity<BookingDoc>);
  const names = await namesOfBookings(context, page.items);
  return mapPage(page, (booking) => viewBooking(booking, names));
});

/** The permission filter of the query. @throws NotFoundError unless it is one of the caller's buildings */
function visible(actor: Actor, buildingId: string | undefined): Filter<BookingDoc> {
  if (buildingId === undefined) return visibleTo(actor, "userId");
  if (isStaffOf(actor, buildingId)) return { buildingId };
  if (isResidentOf(actor, buildingId)) return { buildingId, userId: actor.userId };
  throw new NotFoundError("The building");
}
