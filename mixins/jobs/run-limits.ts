/** What holds while a job runs: its lease is renewed, and its time is limited. */

import type { Collection } from "mongodb";
import type { JobDoc } from "../outbox/job-row.ts";
import { JobTimeoutError } from "../util/errors/errors.ts";
import { abortable } from "../util/time/abortable.ts";
import { withTimeout } from "../util/time/in-time.ts";
import { LEASE_MS, releaseJob } from "./job.ts";

const TIMEOUT_MS = 3_600_000;

/** Another node has taken over the job, or it was rescheduled, so nothing is written. */
export class JobLostError extends Error {}

/** The node stops, and can't wait for the run. */
export class JobStoppedError extends Error {
  constructor() {
    super("The node stops. The job runs again.");
  }
}

/** How long a run gets to notice that, in milliseconds. */
const NOTICE_MS = 2_000;

interface Limits {
  /** Its signal is that of the run. */
  stop: AbortController;
  timeoutMs?: number | undefined;
  /** Interval of the renewals. Two in a row may fail. */
  renewMs?: number | undefined;
}

/** Waits for work of the library, and then begins the time limit anew. @throws the signal's reason, if the run was ended meanwhile */
export type WithoutLimit = <R>(work: Promise<R>) => Promise<R>;

/**
 * A run whose job is replaced is asked to stop, but keeps its lease until it has returned or its time is up.
 * @param run its signal is aborted when the time is up, the claim is lost, or the job is replaced
 * @throws JobTimeoutError, JobLostError, JobStoppedError, also while `run` hangs
 */
export async function runLeased<R>(
  jobs: Collection<JobDoc>,
  job: JobDoc,
  { timeoutMs = TIMEOUT_MS, renewMs = LEASE_MS / 4, stop }: Limits,
  run: (signal: AbortSignal, withoutLimit: WithoutLimit) => Promise<R>,
): Promise<R> {
  const { _id, token } = job;
  const interrupt = new AbortController();
  const signal = AbortSignal.any([stop.signal, interrupt.signal]);
  const renew = async (): Promise<void> => {
    const leasedUntil = { $max: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS] }] };
    const held = await jobs.findOneAndUpdate(
      { _id, $or: [{ token }, { token: null, replacedToken: token }] },
      [{ $set: { leasedUntil } }],
    );
    if (held?.token !== token) (held ? interrupt : stop).abort(new JobLostError());
  };
  const timeOut = (): void =>
    stop.abort(
      new JobTimeoutError(
        `The job took more than ${timeoutMs} ms; remedy: raise timeoutMs of its kind.`,
      ),
    );
  const renewals = setInterval(() => renew().catch(() => {}), renewMs).unref();
  let limit = setTimeout(timeOut, timeoutMs).unref();
  const running = run(signal, async (work) => {
    clearTimeout(limit);
    const result = await work;
    signal.throwIfAborted();
    limit = setTimeout(timeOut, timeoutMs).unref();
    return result;
  });
  try {
    return await abortable(running, stop.signal);
  } catch (error) {
    // A run that goes on keeps its lease, so that no other node works beside it at once.
    if (error instanceof JobStoppedError)
      await withTimeout(NOTICE_MS, Promise.allSettled([running]), Error)
        .then(() => releaseJob(jobs, job))
        .catch(() => {});
    else interrupt.signal.throwIfAborted();
    throw error;
  } finally {
    clearInterval(renewals);
    clearTimeout(limit);
  }
}
