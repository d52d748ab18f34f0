import { implement } from "#shared/domain/implement";
import { bookings } from "../../repository.ts";
import { findUse } from "../payment.ts";

/** `release` needs no write, because a booking that has ended never begins again. */
export const listPaymentUses = implement(
  "booking.listPaymentUses",
  async ({ params: { payments }, store: { db } }) => {
    const $in = payments.map(({ subjectId }) => subjectId);
    const found = await bookings(db).find({ _id: { $in } }).toArray();
    const byId = new Map(found.map((booking) => [booking._id, booking]));
    return {
      uses: payments.map(({ paymentId, subjectId }) =>
        findUse(byId.get(subjectId), paymentId),
      ),
    };
  },
);
