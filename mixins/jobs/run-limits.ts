/** Runs a job's function under a time limit, and renews the job's lease (a lock that expires) while it runs. */

import type { Collection } from "mongodb";
import { JobTimeoutError } from "../base/util/errors/errors.ts";
import { abortable } from "../base/util/time/abortable.ts";
import { withTimeout } from "../base/util/time/in-time.ts";
import type { JobDoc } from "../outbox/job-row.ts";
import { LEASE_MS, releaseJob } from "./job.ts";

const DEFAULT_TIMEOUT_MS = 3_600_000;

/**
 * Thrown if a running job no longer belongs to this execution, because another node has taken it over or the job was
 * rescheduled. The execution's result is not stored.
 */
export class JobLostError extends Error {}

/** The node is shutting down, and can't wait any longer for the job to finish. */
export class JobStoppedError extends Error {
  constructor() {
    super("The node stops. The job runs again.");
  }
}

/** At shutdown, how long a job's function gets to return after its abort signal has fired. */
const ABORT_GRACE_MS = 2_000;

interface Limits {
  /**
   * Aborting this controller stops the wait for the job's function, and also aborts the signal that was passed to that
   * function.
   */
  stop: AbortController;
  timeoutMs?: number | undefined;
  /**
   * How often the lease is renewed. The default is a quarter of the lease, so the lease survives two failed renewals in
   * a row.
   */
  renewMs?: number | undefined;
}

/**
 * Suspends the job's time limit while the library does work of its own, and restarts the limit from zero afterwards.
 * @throws the signal's reason if the run was aborted in the meantime
 */
export type SuspendTimeout = <R>(work: Promise<R>) => Promise<R>;

/**
 * Calls `run` with a time limit, and renews the job's lease until it returns. If the job is rescheduled meanwhile, the
 * run's signal is aborted. The run still keeps its lease until it returns or times out, so that the new job doesn't
 * overlap with it.
 * @param run gets a signal that is aborted when the time is up, the claim is lost, the job is rescheduled, or the node
 * stops
 * @throws JobTimeoutError, JobLostError or JobStoppedError, even if `run` never returns
 */
export async function runWithLease<R>(
  jobs: Collection<JobDoc>,
  job: JobDoc,
  { timeoutMs = DEFAULT_TIMEOUT_MS, renewMs = LEASE_MS / 4, stop }: Limits,
  run: (signal: AbortSignal, suspendTimeout: SuspendTimeout) => Promise<R>,
): Promise<R> {
  const { _id, token } = job;
  const interrupt = new AbortController();
  const signal = AbortSignal.any([stop.signal, interrupt.signal]);
  const renew = async (): Promise<void> => {
    const leasedUntil = { $max: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS] }] };
    const storedJob = await jobs.findOneAndUpdate(
      { _id, $or: [{ token }, { token: null, replacedToken: token }] },
      [{ $set: { leasedUntil } }],
    );
    if (storedJob?.token !== token)
      (storedJob ? interrupt : stop).abort(new JobLostError());
  };
  const timeOut = (): void =>
    stop.abort(
      new JobTimeoutError(
        `The job took more than ${timeoutMs} ms; remedy: raise timeoutMs of its kind.`,
      ),
    );
  const renewalTimer = setInterval(() => renew().catch(() => {}), renewMs).unref();
  let timeoutTimer = setTimeout(timeOut, timeoutMs).unref();
  const runPromise = run(signal, async (work) => {
    clearTimeout(timeoutTimer);
    const result = await work;
    signal.throwIfAborted();
    timeoutTimer = setTimeout(timeOut, timeoutMs).unref();
    return result;
  });
  try {
    return await abortable(runPromise, stop.signal);
  } catch (error) {
    // On shutdown, the job is released for other nodes only if its function returns within the grace period. Otherwise
    // its lease is left to expire, so that no other node starts the job while it may still be running here.
    if (error instanceof JobStoppedError)
      await withTimeout(ABORT_GRACE_MS, Promise.allSettled([runPromise]), Error)
        .then(() => releaseJob(jobs, job))
        .catch(() => {});
    else interrupt.signal.throwIfAborted();
    throw error;
  } finally {
    clearInterval(renewalTimer);
    clearTimeout(timeoutTimer);
  }
}
