/**
 * Commits a transaction. The commit either succeeds, certainly fails, or throws `CommitUnknownError` if its outcome
 * can't be determined.
 */
import { setTimeout as delay } from "node:timers/promises";
import {
  type ClientSession,
  MongoAPIError,
  MongoError,
  MongoServerError,
  MongoWriteConcernError,
} from "mongodb";
import { CommitUnknownError } from "../util/errors/errors.ts";
import { affectsAllOperations, isTransient } from "../util/errors/failure.ts";
import { backOff } from "../util/time/back-off.ts";
import { withTimeout } from "../util/time/in-time.ts";

/**
 * How long a commit is retried. This outlasts an election, which takes about 12 s with MongoDB's defaults, plus a few
 * seconds until the driver notices.
 */
const COMMIT_DEADLINE_MS = 20_000;
/**
 * The error codes UnknownReplWriteConcern and UnsatisfiableWriteConcern, which mean that the replica set will never
 * confirm the commit.
 */
const WRITE_CONCERN_ERROR_CODES: readonly unknown[] = [79, 100];

/** Whether the error means that the transaction was rolled back completely, and that a retry may succeed. */
export const isTransientTransactionError = (error: unknown): boolean =>
  error instanceof MongoError && error.hasErrorLabel("TransientTransactionError");

/** Whether the error was caused by what the transaction's callback has done, and not by a write conflict or an outage. */
export const isCausedByFunction = (error: unknown): boolean =>
  !isTransientTransactionError(error) && !affectsAllOperations(error);

/**
 * Whether the error proves that the transaction was aborted. Only a server error that is not a write concern error
 * proves that, because the driver also adds the "transient" label to errors of its own.
 */
const isCertainAbort = (error: unknown): boolean =>
  error instanceof MongoServerError &&
  !(error instanceof MongoWriteConcernError) &&
  isTransientTransactionError(error);

const isPermanentFailure = (error: unknown): boolean =>
  error instanceof MongoAPIError ||
  (error instanceof MongoServerError && WRITE_CONCERN_ERROR_CODES.includes(error.code));

/**
 * Commits the session's transaction. If the outcome is unknown, the commit is sent again, which makes MongoDB report
 * the outcome.
 * @param signal stops further tries, but does not cancel a commit that has been sent
 * @throws CommitUnknownError if the outcome stays unknown. After any other error, nothing was committed
 */
export async function commit(
  session: ClientSession,
  signal?: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + COMMIT_DEADLINE_MS;
  const createTimeoutError = (): Error =>
    new Error("MongoDB has not answered the commit.");
  let cause: unknown;
  for (let tries = 0; ; tries++) {
    try {
      const remainingMs = Math.max(1, Math.ceil(deadline - performance.now()));
      return await withTimeout(
        remainingMs,
        session.commitTransaction(),
        createTimeoutError,
      );
    } catch (error) {
      cause ??= error;
      // If the first try to commit failed with a permanent error, that error is thrown, and not the "transaction
      // aborted" error of a later try. The abort error would make the caller retry the whole transaction, which would
      // fail in the same way.
      if (isCertainAbort(error)) throw isTransient(cause) ? error : cause;
      const pauseMs = backOff(tries, 25, 500);
      if (
        isPermanentFailure(error) ||
        signal?.aborted ||
        performance.now() + pauseMs > deadline
      )
        throw Object.assign(new CommitUnknownError(), { cause });
      await delay(pauseMs);
    }
  }
}
