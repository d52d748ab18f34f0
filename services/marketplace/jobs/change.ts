/**
 * Saves changes of a marketplace job (the work that a customer has ordered), publishes their events, and runs the job's
 * timer.
 */

import { type JobKind, untilDone } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { REASONS } from "#shared/reasons";
import { recordHistory } from "../history.ts";
import { undoAcceptance } from "../quotes/change.ts";
import { jobs, type MarketTx, quotes } from "../repository.ts";
import { SYSTEM_ACTOR_ID } from "../system.ts";
import { releaseHours, reserveHours } from "./claims.ts";
import { cancel } from "./decisions.ts";
import { publishJobTransition, publishMove } from "./events.ts";
import { computeNextTransition, type JobDoc, withStatus } from "./model.ts";

const WORK_TIMER_JOB = "work";

interface TimerData {
  jobId: string;
}

export async function setJobTimer(tx: MarketTx, job: JobDoc): Promise<void> {
  const nextTransition = computeNextTransition(job);
  const timer = { kind: WORK_TIMER_JOB, key: job._id };
  if (nextTransition)
    await tx.reschedule({ ...timer, data: { jobId: job._id }, dueAt: nextTransition.at });
  else await tx.unschedule(timer);
}

/**
 * Saves a job's new status, publishes the event, and updates the job's timer. Cancelling a job frees the provider's
 * hours, and cancelling an unpaid job also reopens its quote.
 */
export async function saveJobTransition(
  tx: MarketTx,
  before: JobDoc,
  after: JobDoc,
  actorId: string,
): Promise<void> {
  await overwrite(tx, jobs, {
    ...after,
    isProviderReason: actorId === after.providerUserId,
  });
  await recordHistory(tx, after, actorId);
  publishJobTransition(tx, before, after, actorId);
  await setJobTimer(tx, after);
  if (after.status !== "cancelled") return;
  await releaseHours(tx, after);
  if (before.status !== "payment_pending") return;
  const quote = await quotes(tx).findOne({ _id: after.quoteId });
  if (quote?.jobId === after._id)
    await undoAcceptance(tx, quote, after.reason ?? REASONS.notPaid, actorId);
}

/**
 * Saves a job for which a new time was proposed or agreed, and publishes the event. If the time is agreed, the
 * provider's old hours are freed and the new hours are reserved.
 * @throws HoursTakenError if the provider has other work at the agreed time
 */
export async function saveMove(
  tx: MarketTx,
  job: JobDoc,
  actorId: string,
): Promise<void> {
  if (!job.proposal) {
    await releaseHours(tx, job);
    await reserveHours(tx, job);
  }
  await overwrite(tx, jobs, job);
  await recordHistory(tx, job, actorId, job.proposal ? "move_proposed" : "moved");
  publishMove(tx, job, actorId);
  await setJobTimer(tx, job);
}

/** Returns the job after its next automatic change of status, or undefined if no change is due yet. */
function applyDueTransition(job: JobDoc, now: Date): JobDoc | undefined {
  const nextTransition = computeNextTransition(job);
  if (!nextTransition || nextTransition.at > now) return undefined;
  const { to, reason } = nextTransition;
  if (to === "cancelled") return cancel(job, "customer", reason, now);
  return withStatus(
    job,
    to,
    { reason, ...(to === "completed" && { completedAt: now }) },
    now,
  );
}

async function advanceJobIfDue(tx: MarketTx, jobId: string): Promise<void> {
  const job = await jobs(tx).findOne({ _id: jobId });
  if (!job) return;
  const after = applyDueTransition(job, tx.now);
  if (after) await saveJobTransition(tx, job, after, SYSTEM_ACTOR_ID);
  else await setJobTimer(tx, job);
}

export const workTimerJob: JobKind<"marketplace", TimerData> = {
  kind: WORK_TIMER_JOB,
  async waitsFor({ data }, { store }) {
    const job = await jobs(store.db).findOne({
      _id: data.jobId,
      status: "payment_pending",
    });
    if (!job) return undefined;
    return {
      eventType: "payment.succeeded",
      where: ({ subject }) => subject.id === job.quoteId,
    };
  },
  run:
    async ({ data }) =>
    (tx) =>
      advanceJobIfDue(tx, data.jobId),
  ...untilDone,
};
