/** A payer has deleted their account. */
import type { Tx } from "#backbone";
import { payments, refunds } from "./repository.ts";
import { withdrawPayment } from "./withdraw.ts";

/** Withdraws their pending payments. Refunds still go through, because the provider holds the card details, not we. */
export async function forgetPayer(tx: Tx<"billing">, userId: string): Promise<void> {
  const own = await payments(tx)
    .find({ payerId: userId }, { projection: { holds: 1 } })
    .toArray();
  for (const { holds } of own) if (holds !== undefined) await withdrawPayment(tx, holds);
  await payments(tx).updateMany({ payerId: userId }, { $set: { payerId: null } });
  const ids = own.map(({ _id }) => _id);
  // Managers' notes may contain personal data.
  await refunds(tx).updateMany({ paymentId: { $in: ids } }, { $set: { note: null } });
}
