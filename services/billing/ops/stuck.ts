/** Payments that should have ended by now, and successful ones that have neither bought anything nor been refunded. */
import type { Db, Filter } from "mongodb";
import { DAY_MS, earlier, MINUTE_MS } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import { FOLLOW } from "../card-payments/look.ts";
import type { PaymentDoc } from "../card-payments/model.ts";

/** For cancelling an expired payment or using a successful one, which take seconds, and for the check that sees the use. */
const GRACE_MS = 2 * MINUTE_MS;
/** A direct debit takes up to 14 working days. Only payments without a deadline are offered such methods. */
const LONGEST_MS = 21 * DAY_MS;

export const stuckAt = (now: Date): Filter<PaymentDoc> => ({
  $or: [
    {
      status: { $in: ["initiated", "requires_action", "processing"] },
      expiresAt: { $lt: earlier(now, GRACE_MS) },
    },
    { "unhonoured.since": { $lt: earlier(now, GRACE_MS) } },
    { status: "processing", updatedAt: { $lt: earlier(now, LONGEST_MS) } },
  ],
});

/** Loads each payment's polling job, which shows why it is stuck. */
export async function looksOf(
  db: Db,
  payments: readonly PaymentDoc[],
): Promise<Map<string, JobDoc>> {
  const ids = payments.map(({ _id }) => `${FOLLOW}/${_id}`);
  const jobs = await db
    .collection<JobDoc>(JOBS)
    .find({ _id: { $in: ids } })
    .toArray();
  return new Map(jobs.map((job) => [job._id.slice(FOLLOW.length + 1), job]));
}

/** Pure. */
export function reasonOf(
  { status, unhonoured }: PaymentDoc,
  look: JobDoc | undefined,
): string {
  if (unhonoured) return unhonoured.reason;
  if (!look) return "Nobody looks at it any more: look at it now.";
  if (look.lastError) return `${look.lastError.code}: ${look.lastError.message}`;
  return status === "processing"
    ? "The provider says that it is still on its way."
    : "It is about to be looked at.";
}
