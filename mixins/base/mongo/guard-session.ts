/**
 * Supports functions that commit or abort their transaction through `tx.session`, as the driver's `withTransaction`
 * allows too.
 */
import type { ClientSession } from "mongodb";
import { RunRepeated, type TransactionAttempt } from "./transaction-attempt.ts";

const ABORTED_MESSAGE =
  "The transaction was aborted through tx.session while other code still needed it; remedy: abort last, and in the outermost function, or throw an error instead.";

/**
 * Thrown internally when a transaction's callback has aborted the transaction and then returned normally. Nothing was
 * committed, and the caller gets `result`.
 */
export class RolledBack extends Error {
  readonly result: unknown;
  constructor(result: unknown) {
    super("The function has aborted its transaction.");
    this.result = result;
  }
}

/**
 * Wraps the session's `commitTransaction` and `abortTransaction`, so that they also apply to buffered writes that are
 * not sent yet. The wrapper also keeps a callback from committing a transaction that it shares with other callers.
 */
export function guardSession(
  attempt: TransactionAttempt,
  onAbort: () => void,
): ClientSession {
  const { session, queue } = attempt;
  const sessionPrototype: ClientSession = Object.getPrototypeOf(session);
  session.abortTransaction = async (options) => {
    if (attempt.state === "open" && !queue.failure) {
      queue.fail(new Error(ABORTED_MESSAGE), true);
      onAbort();
    }
    await queue.idle;
    await sessionPrototype.abortTransaction.call(session, options);
  };
  session.commitTransaction = async (options) => {
    if (attempt.state !== "committing") {
      const { isShared, isRehearsal, mustRepeat } = attempt;
      if (isShared || isRehearsal || mustRepeat) throw attempt.abort(new RunRepeated());
      await attempt.sendAll();
    }
    await sessionPrototype.commitTransaction.call(session, options);
  };
  return session;
}
