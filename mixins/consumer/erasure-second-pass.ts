/**
 * Erases a person a second time, after all transactions have ended that may have read the data before. The first pass
 * can't see what such a transaction writes, and the two do not conflict, because each only reads what the other
 * changes.
 */
import { type JobKind, untilDone } from "../jobs/job.ts";
import type { NewJob } from "../outbox/job-row.ts";
import type { Tx } from "../outbox/tx.ts";
import { later } from "../util/time/clock.ts";

/** Longer than a MongoDB transaction can last (60 s), and than the lease of a job that is sending a message. */
export const ONCE_MORE_AFTER_MS = 90_000;
const FORGET = "forget";

export interface ForgetData {
  userId: string;
}

/** Schedule it in the transaction of the first pass. */
export const forgetOnceMore = (userId: string, now: Date): NewJob<ForgetData> => ({
  kind: FORGET,
  key: userId,
  data: { userId },
  dueAt: later(now, ONCE_MORE_AFTER_MS),
});

/** @param forget the first pass, which must be repeatable */
export const onceMoreJob = <O extends string>(
  forget: (tx: Tx<O>, userId: string) => Promise<void>,
): JobKind<O, ForgetData> => ({
  kind: FORGET,
  run:
    async ({ data: { userId } }) =>
    (tx) =>
      forget(tx, userId),
  ...untilDone,
});
