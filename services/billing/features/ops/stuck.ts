/**
 * Finds stuck payments. A payment is stuck if it should have ended by now, or if it has succeeded and the payer got
 * neither a booking or job nor a refund.
 */
import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { DAY_MS, earlier, MINUTE_MS } from "#backbone/basics";
import { JOBS, type JobDoc } from "#backbone/operations";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";
import { buildPollJob, POLL_JOB_KIND } from "../../documents/card-payments/poll-job.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { webhooks } from "../../documents/card-payments/webhooks.ts";

/**
 * How long a payment may be past its deadline, or paid without a confirmed booking, before it counts as stuck. Two
 * minutes are enough, because the normal processing takes seconds and the job that checks payments runs every minute.
 */
const GRACE_MS = 2 * MINUTE_MS;
/**
 * A payment counts as stuck if it has been `processing` for this long. The slowest case, a direct debit, takes up to 14
 * working days.
 */
const MAX_PROCESSING_MS = 21 * DAY_MS;
/** A webhook that is younger than this is left to billing's consumer. */
const WEBHOOK_WAIT_MS = 30_000;

export const buildStuckFilter = (now: Date): Filter<PaymentDoc> => ({
  $or: [
    {
      status: { $in: ["initiated", "requires_action", "processing"] },
      expiresAt: { $lt: earlier(now, GRACE_MS) },
    },
    { "unhonoured.since": { $lt: earlier(now, GRACE_MS) } },
    { status: "processing", updatedAt: { $lt: earlier(now, MAX_PROCESSING_MS) } },
  ],
});

/** Returns whether a successful payment has had a problem for so long that operators see it in their list. */
export const isListedAsStuck = ({ unhonoured }: PaymentDoc, now: Date): boolean =>
  unhonoured !== undefined && unhonoured.since < earlier(now, GRACE_MS);

/**
 * Loads the background job that polls each payment, by payment id. The job's last error can explain why the payment is
 * stuck.
 */
export async function loadPollJobs(
  db: Db,
  stuckPayments: readonly PaymentDoc[],
): Promise<Map<string, JobDoc>> {
  const ids = stuckPayments.map(({ _id }) => `${POLL_JOB_KIND}/${_id}`);
  const jobs = await db
    .collection<JobDoc>(JOBS)
    .find({ _id: { $in: ids } })
    .toArray();
  return new Map(jobs.map((job) => [job._id.slice(POLL_JOB_KIND.length + 1), job]));
}

/**
 * Polls the stuck payments whose webhooks wait for billing's consumer, which may be paused. Otherwise the list could
 * name an amount to pay by hand that a dashboard refund or a dispute has already changed.
 */
export async function pollStuckPayments(tx: Tx<"billing">): Promise<void> {
  const waiting = await webhooks(tx)
    .find({ status: "received", receivedAt: { $lt: earlier(tx.now, WEBHOOK_WAIT_MS) } })
    .toArray();
  if (waiting.length === 0) return;
  const stuckPayments = await payments(tx)
    .find({
      "provider.ref": { $in: waiting.flatMap(({ ref }) => ref ?? []) },
      unhonoured: { $exists: true },
    })
    .toArray();
  const refs = stuckPayments.flatMap(({ provider }) => provider?.ref ?? []);
  await webhooks(tx).updateMany(
    { status: "received", ref: { $in: refs } },
    { $set: { status: "handled" } },
  );
  for (const payment of stuckPayments) await tx.reschedule(buildPollJob(payment, tx.now));
}

/** Returns the text that tells an operator why the payment is stuck. */
export function describeWhyStuck(
  { status, unhonoured }: PaymentDoc,
  pollJob: JobDoc | undefined,
): string {
  if (unhonoured) return unhonoured.reason;
  if (!pollJob) return "Nobody looks at it any more: look at it now.";
  if (pollJob.lastError) return `${pollJob.lastError.code}: ${pollJob.lastError.message}`;
  return status === "processing"
    ? "The provider says that it is still on its way."
    : "It is about to be looked at.";
}
