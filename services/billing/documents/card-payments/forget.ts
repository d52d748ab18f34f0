/** Removes a deleted user's personal data from their payments and refunds. */
import type { Tx } from "#backbone";
import { payments, refunds } from "./repository.ts";
import { withdrawPayment } from "./withdraw.ts";

/**
 * Withdraws the user's pending payments, and removes the user's id from all their payments. Refunds still work
 * afterwards, because the payment provider stores the card details.
 */
export async function forgetPayer(tx: Tx<"billing">, userId: string): Promise<void> {
  const userPayments = await payments(tx)
    .find({ payerId: userId }, { projection: { holds: 1 } })
    .toArray();
  for (const { holds: subjectKey } of userPayments)
    if (subjectKey !== undefined) await withdrawPayment(tx, subjectKey);
  await payments(tx).updateMany({ payerId: userId }, { $set: { payerId: null } });
  const ids = userPayments.map(({ _id }) => _id);
  // The managers' notes on refunds are erased too, because they may contain personal data.
  await refunds(tx).updateMany({ paymentId: { $in: ids } }, { $set: { note: null } });
}
