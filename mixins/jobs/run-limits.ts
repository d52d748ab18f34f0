/** What holds while a job runs: its lease is renewed, and its time is limited. */
import type { Collection } from "mongodb";
import type { JobDoc } from "../outbox/job-row.ts";
import { JobTimeoutError } from "../util/errors/errors.ts";
import { abortable } from "../util/time/abortable.ts";
import { LEASE_MS } from "./job.ts";

const TIMEOUT_MS = 3_600_000;

/** Another node has taken over the job, or it was rescheduled, so nothing is written. */
export class JobLostError extends Error {}

interface Limits {
  timeoutMs?: number | undefined;
  /** Interval of the renewals. Two in a row may fail. */
  renewMs?: number | undefined;
}

/**
 * @param run its signal is aborted when the time is up, or the claim is lost
 * @throws JobTimeoutError, JobLostError, also while `run` hangs
 */
export async function runLeased<R>(
  jobs: Collection<JobDoc>,
  { _id, token }: JobDoc,
  { timeoutMs = TIMEOUT_MS, renewMs = LEASE_MS / 4 }: Limits,
  run: (signal: AbortSignal) => Promise<R>,
): Promise<R> {
  const stop = new AbortController();
  const renew = async (): Promise<void> => {
    const leasedUntil = { $max: ["$leasedUntil", { $add: ["$$NOW", LEASE_MS] }] };
    const { matchedCount } = await jobs.updateOne({ _id, token }, [
      { $set: { leasedUntil } },
    ]);
    if (matchedCount === 0) stop.abort(new JobLostError());
  };
  const timeOut = (): void =>
    stop.abort(
      new JobTimeoutError(
        `The job took more than ${timeoutMs} ms; remedy: raise timeoutMs of its kind.`,
      ),
    );
  const renewals = setInterval(() => renew().catch(() => {}), renewMs).unref();
  const limit = setTimeout(timeOut, timeoutMs).unref();
  try {
    return await abortable(run(stop.signal), stop.signal);
  } finally {
    clearInterval(renewals);
    clearTimeout(limit);
  }
}
