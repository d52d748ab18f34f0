/**
 * Erases a person's data a second time, 90 seconds after the first. A concurrent transaction may have read the data
 * before the first erasure, and may commit a copy of it afterwards. MongoDB reports no conflict in that case, because
 * the two transactions write different documents.
 */

import { later } from "../base/util/time/clock.ts";
import { type JobKind, untilDone } from "../jobs/job.ts";
import type { NewJob } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";

/**
 * How long after a user's data were erased they are erased a second time, in case concurrent work has stored a copy.
 * The delay exceeds the longest MongoDB transaction (60 s), and the lock time of a job that sends a message.
 */
export const SECOND_ERASURE_DELAY_MS = 90_000;
const ERASURE_JOB_KIND = "forget";

export interface ErasureJobData {
  userId: string;
}

/** Returns the job that erases the user's data a second time. Schedule it in the transaction of the first erasure. */
export const buildSecondErasureJob = (
  userId: string,
  now: Date,
): NewJob<ErasureJobData> => ({
  kind: ERASURE_JOB_KIND,
  key: userId,
  data: { userId },
  dueAt: later(now, SECOND_ERASURE_DELAY_MS),
});

/**
 * Defines the job type that erases a user's data a second time.
 * @param erase the function that also did the first erasure. It must be safe to run repeatedly.
 */
export const defineSecondErasureJob = <O extends string>(
  erase: (tx: Tx<O>, userId: string) => Promise<void>,
): JobKind<O, ErasureJobData> => ({
  kind: ERASURE_JOB_KIND,
  run:
    async ({ data: { userId } }) =>
    (tx) =>
      erase(tx, userId),
  ...untilDone,
});
