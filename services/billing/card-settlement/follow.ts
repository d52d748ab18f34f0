/**
 * One job per payment polls the provider until the payment is final. It runs immediately after a webhook and otherwise
 * on a timer, and it cancels an expired payment.
 */
import type { JobKind, Settle, Tx } from "#backbone";
import {
  dropped,
  endOf,
  isExpired,
  isOver,
  lookAgainAt,
  observe,
} from "../card-payments/decisions.ts";
import type { BillingDeps } from "../card-payments/deps.ts";
import { isUnknownThere } from "../card-payments/errors.ts";
import { FOLLOW, type FollowData, lookAt } from "../card-payments/look.ts";
import { payments } from "../card-payments/repository.ts";
import { untilRefused } from "../card-payments/retries.ts";
import { watchBalance } from "../connected-accounts/read-balance.ts";
import { settleDispute } from "./dispute.ts";
import { settleRefunds } from "./seen-refunds.ts";
import { settle, settleFee } from "./settle.ts";

const read = (tx: Tx<"billing">, _id: string) => payments(tx).findOne({ _id });

export const followPayment: JobKind<"billing", FollowData> = {
  kind: FOLLOW,
  whilePaused:
    "Card payments are not noticed, so bookings and jobs that are paid meanwhile expire, and are refunded afterwards.",
  run: async (
    { data: { paymentId, looks } },
    { store, deps },
  ): Promise<Settle<"billing">> => {
    const payment = await payments(store.db).findOne({ _id: paymentId });
    if (!payment?.provider) return (tx) => settleUnbegun(tx, deps, paymentId);
    const purse = payment.provider;
    const { name, ref, account } = purse;
    const provider = deps.providerOf(name);
    const seen = await provider.read(ref, account).catch((error: unknown) => {
      if (payment.withdrawn && isUnknownThere(error)) return undefined;
      throw error;
    });
    if (!seen) return (tx) => settleUnknown(tx, deps, paymentId);
    const end = endOf(payment, seen, deps.clock());
    // The response to `cancel` is authoritative: a last-moment payment still counts.
    const last =
      end && seen.status !== "cancelled" ? await provider.cancel(ref, account) : seen;
    // Cancelling clears the reason of the last decline.
    const declined = last.declined ?? seen.declined;
    return async (tx) => {
      const before = await read(tx, paymentId);
      if (!before) return;
      const after = observe(before, { ...last, declined }, end, tx.now);
      await settle(tx, deps, before, after);
      await settleFee(tx, after, last.fee);
      if (after.status === "succeeded") await watchBalance(tx, purse);
      const refunded = await settleRefunds(tx, after, last.refunds);
      const settled = await settleDispute(tx, refunded, last.dispute);
      const again = lookAgainAt(settled, last, looks, tx.now);
      if (again) await tx.reschedule(lookAt(settled, again, looks + 1));
    };
  },
  ...untilRefused,
};

/** Ends a withdrawn payment that the provider does not know, so that its subject can be paid anew. */
async function settleUnknown(
  tx: Tx<"billing">,
  deps: BillingDeps,
  paymentId: string,
): Promise<void> {
  const payment = await read(tx, paymentId);
  if (payment && !isOver(payment))
    await settle(tx, deps, payment, dropped(payment, tx.now));
}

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
