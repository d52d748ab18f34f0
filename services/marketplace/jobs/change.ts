/** Changes of jobs: read, decide, write, publish. */

import { type JobKind, untilDone } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { REASONS } from "#shared/reasons";
import { recordStep } from "../history.ts";
import { releaseQuote } from "../quotes/change.ts";
import { jobs, type MarketTx, quotes } from "../repository.ts";
import { SYSTEM } from "../system.ts";
import { claimHours, freeHours } from "./claims.ts";
import { cancel } from "./decisions.ts";
import { publishJobStep, publishMove } from "./events.ts";
import { dueOf, type JobDoc, step } from "./model.ts";

const KIND = "work";

interface Data {
  jobId: string;
}

export async function setJobTimer(tx: MarketTx, job: JobDoc): Promise<void> {
  const due = dueOf(job);
  const timer = { kind: KIND, key: job._id };
  if (due) await tx.reschedule({ ...timer, data: { jobId: job._id }, dueAt: due.at });
  else await tx.unschedule(timer);
}

/** Saves a job and applies the consequences: a cancelled job releases its hours, an unpaid one reopens its quote. */
export async function stepJob(
  tx: MarketTx,
  before: JobDoc,
  after: JobDoc,
  actorId: string,
): Promise<void> {
  await overwrite(tx, jobs, after);
  await recordStep(tx, after, actorId);
  publishJobStep(tx, before, after, actorId);
  await setJobTimer(tx, after);
  if (after.status !== "cancelled") return;
  await freeHours(tx, after);
  if (before.status !== "payment_pending") return;
  const quote = await quotes(tx).findOne({ _id: after.quoteId });
  if (quote?.jobId === after._id)
    await releaseQuote(tx, quote, after.reason ?? REASONS.notPaid);
}

/** Writes a proposed or agreed time. @throws HoursTakenError */
export async function moveJob(tx: MarketTx, job: JobDoc, actorId: string): Promise<void> {
  if (!job.proposal) {
    await freeHours(tx, job);
    await claimHours(tx, job);
  }
  await overwrite(tx, jobs, job);
  await recordStep(tx, job, actorId, job.proposal ? "move_proposed" : "moved");
  publishMove(tx, job, actorId);
  await setJobTimer(tx, job);
}

/** The next automatic change of status, if it is due. */
function due(job: JobDoc, now: Date): JobDoc | undefined {
  const next = dueOf(job);
  if (!next || next.at > now) return undefined;
  const { to, reason } = next;
  if (to === "cancelled") return cancel(job, "customer", reason, now);
  return step(job, to, { reason, ...(to === "completed" && { completedAt: now }) }, now);
}

async function stepJobIfDue(tx: MarketTx, jobId: string): Promise<void> {
  const job = await jobs(tx).findOne({ _id: jobId });
  if (!job) return;
  const after = due(job, tx.now);
  if (after) await stepJob(tx, job, after, SYSTEM);
  else await setJobTimer(tx, job);
}

export const jobDue: JobKind<"marketplace", Data> = {
  kind: KIND,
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
      stepJobIfDue(tx, data.jobId),
  ...untilDone,
};
