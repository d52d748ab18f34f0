/**
 * Runs a transaction's callback a second time after a buffered insert has failed. The second run sends every insert
 * immediately, so that the callback gets the error at the right `await`. It may commit after a duplicate key, because a
 * find-or-create that has lost a race succeeds in its second run. After other errors, it is rolled back.
 */
import { type Document, MongoInvalidArgumentError } from "mongodb";
import { warnOnce } from "../../util/process/warnings.ts";
import { RolledBack } from "../guard-session.ts";
import {
  type AttemptMode,
  RunRepeated,
  type TransactionAttempt,
} from "../transaction-attempt.ts";
import { DeferralFailed, isDeferrable } from "./write-buffer.ts";

/**
 * Sends the buffered inserts of a callback that has thrown `error`, and throws that error again. If an insert fails,
 * its error is thrown instead, because without buffering it would have been thrown first.
 */
export async function sendBeforeThrowing(
  attempt: TransactionAttempt,
  error: unknown,
): Promise<never> {
  const isFunctionError = !(error instanceof RunRepeated) && !attempt.queue.failure;
  if (isFunctionError && attempt.writes.hasDeferred) await attempt.send();
  throw error;
}

/** Returns the settings for the second run, or undefined if the attempt's error needs none. */
export function planSecondRun(
  mode: AttemptMode,
  attemptError: unknown,
): AttemptMode | undefined {
  if (!(attemptError instanceof DeferralFailed && mode.mayDefer)) return undefined;
  return "cause" in attemptError
    ? { ...mode, mayDefer: false, failedBefore: attemptError }
    : { ...mode, mayDefer: false, duplicate: attemptError.duplicate };
}

/**
 * Lets a second run commit if the driver rejects one of its inserts without sending it, for example because a document
 * is too large. This applies only to inserts that the first run has buffered. The first run has already got all other
 * errors of the driver, so they can't be why it has failed.
 * @returns `insert`
 */
export function watchInsert<T>(
  attempt: TransactionAttempt,
  documents: readonly Document[],
  insert: Promise<T>,
): Promise<T> {
  // The native `then` is called, because the promise's own `then` would record that the callback has awaited it.
  if (attempt.mode.failedBefore && isDeferrable(documents))
    void Promise.prototype.then.call(insert, undefined, (error: unknown) => {
      attempt.hasHarmlessInsertError ||= error instanceof MongoInvalidArgumentError;
    });
  return insert;
}

/**
 * Returns the error for the caller. That is normally the error of this attempt. But if the attempt was only meant to
 * reproduce an earlier attempt's error, and the transaction's callback has not thrown, the earlier error is returned.
 */
export const chooseError = (
  attempt: TransactionAttempt,
  attemptError: unknown,
): unknown =>
  attempt.onlyDeliversError &&
  (attemptError instanceof RunRepeated || attemptError instanceof RolledBack)
    ? attempt.mode.failedBefore?.cause
    : attemptError;

/**
 * Warns if a transaction has succeeded in its retry after a duplicate key. If its callback reads from an iterator,
 * the retry has lacked the rows that the first attempt consumed. This is not an error, because a correct find-or-create
 * that has lost a race also writes fewer rows in its retry.
 */
export function warnOfCommitAfterDuplicate({ duplicate }: AttemptMode): void {
  if (!duplicate) return;
  // Only the collection's name is taken from the message, because the duplicate key itself may be personal data.
  const namespace = / collection: (\S+)/.exec(duplicate.message)?.[1] ?? "a collection";
  warnOnce(
    "BACKBONE_FUNCTION_REPEATED",
    `After a duplicate key in ${namespace}, the function of a transaction has run again and succeeded; remedy: if it reads from an iterator or a stream, pass { retry: false } to this.transaction.`,
  );
}
