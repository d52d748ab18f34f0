/**
 * One job per payment polls the provider until the payment is final. It runs immediately after a webhook and otherwise
 * on a timer, and it cancels an expired payment.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import type { BillingDeps } from "../deps.ts";
import { dropped, endOf, isExpired, isOver, lookAgainAt, observe } from "./decisions.ts";
import { settleDispute } from "./dispute.ts";
import { FOLLOW, type FollowData, lookAt } from "./look.ts";
import type { PaymentDoc } from "./model.ts";
import { PAYMENTS, payments } from "./repository.ts";
import { settleRefunds } from "./send-refund.ts";
import { settle, settleFee } from "./settle.ts";

const read = (tx: Tx<"billing">, _id: string) =>
  tx.collection<PaymentDoc>(PAYMENTS).findOne({ _id });

export const followPayment: JobKind<"billing", FollowData> = {
  kind: FOLLOW,
  run: async (
    { data: { paymentId, looks } },
    { store, deps },
  ): Promise<Settle<"billing">> => {
    const payment = await payments(store.db).findOne({ _id: paymentId });
    if (!payment?.provider) return (tx) => settleUnbegun(tx, deps, paymentId);
    const { name, ref } = payment.provider;
    const provider = deps.providerOf(name);
    const seen = await provider.read(ref);
    const end = endOf(payment, seen, deps.clock());
    // The response to `cancel` is authoritative: a last-moment payment still counts.
    const last = end && seen.status !== "cancelled" ? await provider.cancel(ref) : seen;
    return async (tx) => {
      const before = await read(tx, paymentId);
      if (!before) return;
      const after = observe(before, last, end, tx.now);
      await settle(tx, deps, before, after);
      await settleFee(tx, after, last.fee);
      await settleRefunds(tx, last.refunds);
      const settled = await settleDispute(tx, after, last.dispute);
      const again = lookAgainAt(settled, last, looks, tx.now);
      if (again) await tx.reschedule(lookAt(settled, again, looks + 1));
    };
  },
  ...untilDone,
};

async function settleUnbegun(
  tx: Tx<"billing">,
  deps: BillingDeps,
  paymentId: string,
): Promise<void> {
  const payment = await read(tx, paymentId);
  if (!payment || isOver(payment)) return;
  // The payer has started paying since the job read the payment.
  if (payment.provider) return tx.reschedule(lookAt(payment, tx.now));
  const isToEnd = payment.withdrawn || isExpired(payment, tx.now);
  if (isToEnd) return settle(tx, deps, payment, dropped(payment, tx.now));
  if (payment.expiresAt) await tx.reschedule(lookAt(payment, payment.expiresAt));
}
