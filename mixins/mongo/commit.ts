/** A commit ends in one of three ways: committed, certainly not committed, or `CommitUnknownError`. */
import { setTimeout as delay } from "node:timers/promises";
import {
  type ClientSession,
  MongoAPIError,
  MongoError,
  MongoServerError,
  MongoWriteConcernError,
} from "mongodb";
import { CommitUnknownError } from "../util/errors/errors.ts";
import { isTransient } from "../util/errors/failure.ts";
import { backOff } from "../util/time/back-off.ts";
import { withTimeout } from "../util/time/in-time.ts";

/** With MongoDB's defaults, an election takes about 12 s, and the driver needs a few more to notice. Milliseconds. */
const ELECTION_MS = 20_000;
/** UnknownReplWriteConcern, UnsatisfiableWriteConcern: the replica set will never confirm. */
const UNCONFIRMABLE: readonly unknown[] = [79, 100];

/** The attempt has left nothing behind, and another one may succeed. */
export const isTransientTransactionError = (error: unknown): boolean =>
  error instanceof MongoError && error.hasErrorLabel("TransientTransactionError");

/** An abort is certain only if a server reports it without a write concern error. Labels that the driver adds prove nothing. */
const isAborted = (error: unknown): boolean =>
  error instanceof MongoServerError &&
  !(error instanceof MongoWriteConcernError) &&
  isTransientTransactionError(error);

const isHopeless = (error: unknown): boolean =>
  error instanceof MongoAPIError ||
  (error instanceof MongoServerError && UNCONFIRMABLE.includes(error.code));

/**
 * Sending a commit again is how MongoDB is asked for its outcome.
 * @param signal ends the asking, but not a commit that is on its way
 * @throws CommitUnknownError; after any other error, nothing was committed
 */
export async function commit(
  session: ClientSession,
  signal?: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + ELECTION_MS;
  const late = (): Error => new Error("MongoDB has not answered the commit.");
  let cause: unknown;
  for (let tries = 0; ; tries++) {
    try {
      const leftMs = Math.max(1, Math.ceil(deadline - performance.now()));
      return await withTimeout(leftMs, session.commitTransaction(), late);
    } catch (error) {
      cause ??= error;
      // If the first error was not transient, it is thrown instead of the abort: a retry would be refused for the same data.
      if (isAborted(error)) throw isTransient(cause) ? error : cause;
      const pauseMs = backOff(tries, 25, 500);
      if (isHopeless(error) || signal?.aborted || performance.now() + pauseMs > deadline)
        throw Object.assign(new CommitUnknownError(), { cause });
      await delay(pauseMs);
    }
  }
}
