/** A payer has deleted their account. */
import type { Tx } from "#backbone";
import type { PaymentDoc, RefundDoc } from "./model.ts";
import { PAYMENTS, REFUNDS } from "./repository.ts";
import { withdrawPayment } from "./withdraw.ts";

/** Withdraws their pending payments. Refunds still go through, because the provider holds the card details, not we. */
export async function forgetPayer(tx: Tx<"billing">, userId: string): Promise<void> {
  const payments = tx.collection<PaymentDoc>(PAYMENTS);
  const own = await payments
    .find({ payerId: userId }, { projection: { holds: 1 } })
    .toArray();
  for (const { holds } of own) if (holds !== undefined) await withdrawPayment(tx, holds);
  await payments.updateMany({ payerId: userId }, { $set: { payerId: null } });
  const ids = own.map(({ _id }) => _id);
  // Managers' notes may contain personal data.
  await tx
    .collection<RefundDoc>(REFUNDS)
    .updateMany({ paymentId: { $in: ids } }, { $set: { note: null } });
}
