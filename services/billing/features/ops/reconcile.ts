/** Reconciles our payments with the payment provider's records. */
import type { Db } from "mongodb";
import pLimit from "p-limit";
import type { BillingDeps } from "../../documents/card-payments/deps.ts";
import {
  PaymentsOffError,
  ProviderRefusedError,
} from "../../documents/card-payments/errors.ts";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";
import type { RemotePayment } from "../../documents/card-payments/provider.ts";
import { refunds } from "../../documents/card-payments/repository.ts";

/** The maximum number of concurrent requests to the provider. */
const MAX_CONCURRENT_REQUESTS = 5;

export interface Difference {
  field: string;
  ours: string;
  theirs: string;
}

/**
 * Compares a payment with its state at the payment provider, and returns the fields that differ.
 * @param refundedAmount the refunded amount according to billing's records, in minor units
 */
export function findDifferences(
  payment: PaymentDoc,
  refundedAmount: number,
  remotePayment: RemotePayment | null,
): Difference[] {
  if (!remotePayment)
    return [{ field: "status", ours: payment.status, theirs: "unknown" }];
  const status = payment.status === "failed" ? "cancelled" : payment.status;
  const pairs: [string, string | number, string | number][] = [
    ["status", status, remotePayment.status],
    ["amount", payment.amount, remotePayment.amount],
    ["currency", payment.currency, remotePayment.currency],
    ["refundedAmount", refundedAmount, remotePayment.refundedAmount],
    ["dispute", payment.dispute ?? "none", remotePayment.dispute?.status ?? "none"],
  ];
  return pairs.flatMap(([field, ours, theirs]) =>
    ours === theirs ? [] : [{ field, ours: String(ours), theirs: String(theirs) }],
  );
}

/**
 * Sums each payment's refunds that were made through the payment provider. Refunds that were paid by bank transfer or
 * replaced by a chargeback are excluded, because the provider doesn't list them as refunds.
 */
async function sumProviderRefunds(
  db: Db,
  ids: readonly string[],
): Promise<Map<string, number>> {
  const sums = await refunds(db)
    .aggregate<{ _id: string; sum: number }>([
      { $match: { paymentId: { $in: ids }, status: "succeeded", ref: { $ne: null } } },
      { $group: { _id: "$paymentId", sum: { $sum: "$amount" } } },
    ])
    .toArray();
  return new Map(sums.map(({ _id, sum }) => [_id, sum]));
}

/** Selects the payments that have been started at a payment provider. */
export const STARTED_PAYMENTS_FILTER = { "provider.ref": { $exists: true } };

/**
 * Fetches a payment's state from the payment provider. Returns null if the provider rejects the request or is not
 * configured.
 */
async function fetchRemotePayment(
  { providerOf: getProvider }: BillingDeps,
  { name, ref, account }: NonNullable<PaymentDoc["provider"]>,
): Promise<RemotePayment | null> {
  try {
    return await getProvider(name).read(ref, account);
  } catch (error) {
    if (error instanceof ProviderRefusedError || error instanceof PaymentsOffError)
      return null;
    throw error;
  }
}

/** Loads for each payment the amount that billing has refunded, and the payment's state at the payment provider. */
export async function loadProviderStates(
  db: Db,
  deps: BillingDeps,
  startedPayments: readonly PaymentDoc[],
) {
  const refundedByPaymentId = await sumProviderRefunds(
    db,
    startedPayments.map(({ _id }) => _id),
  );
  const limit = pLimit(MAX_CONCURRENT_REQUESTS);
  return Promise.all(
    startedPayments.flatMap((payment) => {
      const { _id, provider } = payment;
      if (!provider) return [];
      return limit(async () => ({
        payment,
        provider,
        refunded: refundedByPaymentId.get(_id) ?? 0,
        remote: await fetchRemotePayment(deps, provider),
      }));
    }),
  );
}
