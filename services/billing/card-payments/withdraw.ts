/** Withdraws a request for payment. A payment in flight may still succeed; it is then refunded or kept as credit. */
import type { Tx } from "#backbone";
import { isOver } from "./decisions.ts";
import { lookAt } from "./look.ts";
import type { PaymentDoc } from "./model.ts";
import { payments } from "./repository.ts";

export async function withdrawPayment(tx: Tx<"billing">, holds: string): Promise<void> {
  const payment = await payments(tx).findOne({ holds });
  if (payment && !isOver(payment)) await withdraw(tx, payment);
}

export async function withdraw(tx: Tx<"billing">, payment: PaymentDoc): Promise<void> {
  await payments(tx).updateOne({ _id: payment._id }, { $set: { withdrawn: true } });
  await tx.reschedule(lookAt(payment, tx.now));
}
