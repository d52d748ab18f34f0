import type { Tx } from "#backbone";
import type { Payout, PayoutRunDoc } from "./run.ts";

export function publishPayout(
  tx: Tx<"billing">,
  {
    _id: runId,
    buildingId,
    currency,
  }: Pick<PayoutRunDoc, "_id" | "buildingId" | "currency">,
  {
    providerId,
    providerUserId: userId,
    amount,
    jobIds,
    isByHand,
  }: Pick<Payout, "providerId" | "providerUserId" | "amount" | "jobIds" | "isByHand">,
): void {
  const payout = { providerId, userId, amount, jobs: jobIds.length };
  tx.publish(
    "payout.created",
    { runId, buildingId, currency, ...payout, ...(isByHand && { isByHand }) },
    { aggregateId: runId },
  );
}
