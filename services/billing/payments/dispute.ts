/**
 * Chargebacks: the payer's bank withholds the money until the dispute is decided. A lost dispute is recorded as a
 * refund that needs no sending.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { disputeReserve, providerClearing, refundsPending } from "../accounts.ts";
import { credit, debit, postEntry } from "../ledger.ts";
import { publishDisputed, publishRefunded } from "./facts.ts";
import type { PaymentDoc } from "./model.ts";
import type { Seen } from "./provider.ts";
import { acceptRefund, newRefund, refundAsPromised, restOf } from "./refund.ts";
import { entryOf, savePayment } from "./settle.ts";
import { disputeStates } from "./states.ts";

/** The transitions from one dispute status to another, including any whose webhook was lost. Pure. */
export function stepsOf(
  from: PaymentDoc["dispute"],
  to: NonNullable<PaymentDoc["dispute"]>,
): (typeof to)[] {
  if (from === to || (from !== null && disputeStates.steps[from].length === 0)) return [];
  return from === null && to !== "opened" ? ["opened", to] : [to];
}

/** @returns the updated payment */
export async function settleDispute(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  seen: Seen["dispute"],
): Promise<PaymentDoc> {
  if (!seen || payment.status !== "succeeded" || !payment.provider) return payment;
  let now = payment;
  for (const status of stepsOf(payment.dispute, seen.status)) {
    const { _id, provider, disputedAmount = Math.min(seen.amount, restOf(now)) } = now;
    now = {
      ...now,
      dispute: status,
      disputedAmount,
      version: now.version + 1,
      updatedAt: tx.now,
    };
    await savePayment(tx, now);
    publishDisputed(tx, now, disputedAmount, status);
    const clearing = providerClearing(provider?.name ?? "");
    const post = (lines: Parameters<typeof entryOf>[2]) =>
      postEntry(tx, entryOf(now, `dispute.${status}/${_id}`, lines));
    if (status === "opened")
      await post([
        debit(disputeReserve, disputedAmount),
        credit(clearing, disputedAmount),
      ]);
    if (status === "won") {
      await post([
        debit(clearing, disputedAmount),
        credit(disputeReserve, disputedAmount),
      ]);
      const { promised } = now;
      if (promised) await refundAsPromised(tx, now, promised.key, promised.amount);
    }
    if (status === "lost" && disputedAmount > 0) {
      const asked = {
        key: `dispute/${_id}`,
        amount: disputedAmount,
        reason: "dispute" as const,
      };
      const refund = {
        ...newRefund(newId(), now, asked, tx.now),
        status: "succeeded" as const,
      };
      now = await acceptRefund(tx, now, refund);
      await post([
        debit(refundsPending, disputedAmount),
        credit(disputeReserve, disputedAmount),
      ]);
      publishRefunded(tx, now, refund);
    }
  }
  return now;
}
