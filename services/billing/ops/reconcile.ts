/** Reconciles our payments with the payment provider's records. */
import type { Db } from "mongodb";
import pLimit from "p-limit";
import type { BillingDeps } from "../card-payments/deps.ts";
import { PaymentsOffError, ProviderRefusedError } from "../card-payments/errors.ts";
import type { PaymentDoc } from "../card-payments/model.ts";
import type { Seen } from "../card-payments/provider.ts";
import { refunds } from "../card-payments/repository.ts";

/** The maximum number of concurrent requests to the provider. */
const AT_A_TIME = 5;

export interface Difference {
  field: string;
  ours: string;
  theirs: string;
}

/** Pure. @param refunded the refunded amount according to our records, in minor units */
export function differencesOf(
  payment: PaymentDoc,
  refunded: number,
  seen: Seen | null,
): Difference[] {
  if (!seen) return [{ field: "status", ours: payment.status, theirs: "unknown" }];
  const status = payment.status === "failed" ? "cancelled" : payment.status;
  const pairs: [string, string | number, string | number][] = [
    ["status", status, seen.status],
    ["amount", payment.amount, seen.amount],
    ["currency", payment.currency, seen.currency],
    ["refundedAmount", refunded, seen.refundedAmount],
    ["dispute", payment.dispute ?? "none", seen.dispute?.status ?? "none"],
  ];
  return pairs.flatMap(([field, ours, theirs]) =>
    ours === theirs ? [] : [{ field, ours: String(ours), theirs: String(theirs) }],
  );
}

/**
 * Sums refunds per payment. Chargebacks and manual refunds are excluded, since the provider doesn't count them as
 * refunds.
 */
async function sentBack(db: Db, ids: readonly string[]): Promise<Map<string, number>> {
  const sums = await refunds(db)
    .aggregate<{ _id: string; sum: number }>([
      { $match: { paymentId: { $in: ids }, status: "succeeded", ref: { $ne: null } } },
      { $group: { _id: "$paymentId", sum: { $sum: "$amount" } } },
    ])
    .toArray();
  return new Map(sums.map(({ _id, sum }) => [_id, sum]));
}

/** Selects the payments that a provider knows. */
export const BEGUN = { "provider.ref": { $exists: true } };

/** null: the provider refuses to show the payment, or is no longer set up. */
async function seenAt(
  { providerOf }: BillingDeps,
  { name, ref, account }: NonNullable<PaymentDoc["provider"]>,
): Promise<Seen | null> {
  try {
    return await providerOf(name).read(ref, account);
  } catch (error) {
    if (error instanceof ProviderRefusedError || error instanceof PaymentsOffError)
      return null;
    throw error;
  }
}

/** Adds to each payment what we have refunded of it, and its state at the provider. */
export async function withProviderState(
  db: Db,
  deps: BillingDeps,
  begun: readonly PaymentDoc[],
) {
  const refunded = await sentBack(
    db,
    begun.map(({ _id }) => _id),
  );
  const inTurn = pLimit(AT_A_TIME);
  return Promise.all(
    begun.flatMap((payment) => {
      const { _id, provider } = payment;
      if (!provider) return [];
      return inTurn(async () => ({
        payment,
        provider,
        refunded: refunded.get(_id) ?? 0,
        seen: await seenAt(deps, provider),
      }));
    }),
  );
}
