/** A function may end its transaction through the session, as it may in the driver's `withTransaction`. */
import type { ClientSession } from "mongodb";
import { RunRepeated, type TransactionAttempt } from "./transaction-attempt.ts";

const ABORTED =
  "The transaction was aborted through tx.session while other code still needed it; remedy: abort last, and in the outermost function, or throw an error instead.";

/** The function has aborted its transaction, and then returned this result. Nothing was committed. */
export class RolledBack extends Error {
  readonly result: unknown;
  constructor(result: unknown) {
    super("The function has aborted its transaction.");
    this.result = result;
  }
}

/**
 * Wraps the session's commit and abort, so that they also apply to the writes that are collected but not yet sent, and so that
 * one function can't commit a transaction that it shares with others.
 */
export function guardEnding(
  attempt: TransactionAttempt,
  onAbort: () => void,
): ClientSession {
  const { session, queue } = attempt;
  const driver: ClientSession = Object.getPrototypeOf(session);
  session.abortTransaction = async (options) => {
    if (attempt.state === "open" && !queue.failure) {
      queue.fail(new Error(ABORTED), true);
      onAbort();
    }
    await queue.idle;
    await driver.abortTransaction.call(session, options);
  };
  session.commitTransaction = async (options) => {
    if (attempt.state !== "committing") {
      const { isShared, isRehearsal, mustRepeat, onlyDeliversError } = attempt;
      if (isShared || isRehearsal || mustRepeat || onlyDeliversError)
        throw attempt.abort(new RunRepeated());
      await attempt.send();
      await attempt.checkRows();
    }
    await driver.commitTransaction.call(session, options);
  };
  return session;
}
