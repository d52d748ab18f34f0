import { implement } from "#shared/domain/implement";
import { bookings } from "../../repository.ts";
import { describePaymentUse } from "../payment.ts";

/**
 * Tells billing for each payment whether its booking was confirmed, and which refund is due.
 * With the parameter `release`, billing asks for a guarantee that a failed booking won't be confirmed after billing has
 * refunded it. The parameter is ignored here, because a booking that has ended never becomes active again.
 */
export const listPaymentUses = implement(
  "booking.listPaymentUses",
  async ({ params: { payments }, store: { db } }) => {
    const $in = payments.map(({ subjectId }) => subjectId);
    const paidBookings = await bookings(db).find({ _id: { $in } }).toArray();
    const byId = new Map(paidBookings.map((booking) => [booking._id, booking]));
    return {
      uses: payments.map(({ paymentId, subjectId }) =>
        describePaymentUse(byId.get(subjectId), paymentId),
      ),
    };
  },
);
