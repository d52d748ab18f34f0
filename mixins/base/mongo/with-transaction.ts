/**
 * Runs and retries the transactions of actions, event handlers, jobs and the library itself. The driver's
 * `withTransaction` is not used, because it reuses one session for all attempts, retries for 120 s, and does not always
 * report an unknown commit outcome.
 */

import { setTimeout as delay } from "node:timers/promises";
import type { ClientSession, MongoClient, Timestamp } from "mongodb";
import { CommitUnknownError, SelfConflictError } from "../util/errors/errors.ts";
import { isWriteConflict } from "../util/errors/failure.ts";
import { rethrowFromBackbone } from "../util/errors/origin.ts";
import { type CrashPoint, crashPoint } from "../util/process/crash-point.ts";
import { abortable } from "../util/time/abortable.ts";
import { DeferralFailed, type SendWrites } from "./batching/write-buffer.ts";
import { TRANSACTION_OPTIONS } from "./client.ts";
import { commit, isTransientTransactionError } from "./commit.ts";
import { abortOrphanedTransactions } from "./orphans.ts";
import { CallbackRun } from "./run.ts";
import { getScope, registerRun, runInScope } from "./scope.ts";
import { createMissingCollections } from "./sharding.ts";
import {
  type AttemptMode,
  RunRepeated,
  TransactionAttempt,
} from "./transaction-attempt.ts";

export const RETRY_DEADLINE_MS = 5_000;
/**
 * If write conflicts last longer than this, the transactions of crashed processes are looked up and aborted. A live
 * process would normally have committed by then.
 */
const ORPHAN_CHECK_AFTER_MS = 100;

type Work<R> = (run: CallbackRun) => Promise<R>;

export interface RunOptions {
  /** How long the transaction is retried after transient errors, in milliseconds. Default: 5,000. */
  deadlineMs?: number;
  /** How long the transaction is retried after write conflicts, in milliseconds. Default: `deadlineMs`. */
  conflictRetryMs?: number;
  /**
   * Aborts the transaction with the signal's reason, even while `work` hangs. A commit that has begun is not cancelled.
   */
  signal?: AbortSignal | undefined;
  /**
   * If the transaction has only buffered writes, this function commits them, possibly together with those of other
   * transactions.
   */
  writeOnlyCommits?: SendWrites | undefined;
  /** If true, awaited inserts are buffered. Only event handlers set it. */
  defersInserts?: boolean | undefined;
  /**
   * If true, `work` runs twice, and its first execution is rolled back. Tests use this to find code that is not safe to
   * retry.
   */
  isStrict?: boolean | undefined;
  /**
   * If true, `work` is never retried, so a write conflict is thrown to the caller. It can't be combined with
   * `defersInserts` or `isStrict`.
   */
  runsOnce?: boolean | undefined;
  /**
   * The name of the crash point just before the commit, after all writes are sent. Fault-injection tests can make the
   * process crash there.
   */
  beforeCommit?: CrashPoint;
}

/**
 * Runs `work` in a transaction, and retries it after transient errors. `work` may therefore run several times, unless
 * `runsOnce` is set.
 * @throws CommitUnknownError if the commit's outcome is unknown. After any other error, nothing was committed, unless
 * `work` itself has committed through the session
 */
export const withTransaction = <R>(
  client: MongoClient,
  work: (session: ClientSession, run: CallbackRun) => Promise<R>,
  options: RunOptions = {},
): Promise<R> => runTransaction(client, (run) => work(run.attempt.session, run), options);

/** Like `withTransaction`, but starts a session only if `work` or its commit needs one. */
export async function runTransaction<R>(
  client: MongoClient,
  work: Work<R>,
  options: RunOptions,
): Promise<R> {
  const { signal, isStrict, runsOnce = false } = options;
  if (isStrict) return runTwice(client, work, { ...options, isStrict: false });
  const startedAt = performance.now();
  let lastOperationTime: Timestamp | undefined;
  // With `runsOnce`, the transaction can't be retried after a deadlock. So deadlocks are prevented from the start, by
  // running nested transactions that take locks one after the other.
  let mode: AttemptMode = {
    mayDefer: options.defersInserts === true,
    hasOneLine: runsOnce,
  };
  let mayCreateCollections = true;
  for (let tries = 1; ; tries++) {
    signal?.throwIfAborted();
    const attempt = new TransactionAttempt(client, mode, () =>
      startSession(run, lastOperationTime),
    );
    const run: CallbackRun = new CallbackRun(attempt);
    try {
      return await runAttempt(run, work, options);
    } catch (error) {
      const session = attempt.startedSession;
      if (mustRepeatAtOnce(attempt, error)) {
        mode = { mayDefer: false, hasOneLine: mode.hasOneLine || attempt.hasDeadlock };
        continue;
      }
      if (
        mayCreateCollections &&
        (await createMissingCollections(client, session, error)) &&
        !runsOnce
      ) {
        mayCreateCollections = false;
        continue;
      }
      const elapsedMs = performance.now() - startedAt;
      if (!mayRetry(error, elapsedMs, options))
        return rethrowFromBackbone(detectSelfConflict(error, attempt));
      lastOperationTime = session?.operationTime;
      await prepareRetry(client, error, tries, elapsedMs);
    }
  }
}

/** Runs `work` up to its commit, rolls it back, and then runs it again normally. This implements the option `strict`. */
function runTwice<R>(
  client: MongoClient,
  work: Work<R>,
  options: RunOptions,
): Promise<R> {
  const withoutCommit = async (run: CallbackRun): Promise<never> => {
    run.attempt.isRehearsal = true;
    await run.end(await work(run));
    throw new RunRepeated();
  };
  return runTransaction(client, withoutCommit, options).catch((error: unknown) =>
    error instanceof RunRepeated
      ? runTransaction(client, work, options)
      : Promise.reject(error),
  );
}

/** After a deadlock, or if a buffered insert may have failed, the callback runs again at once, without buffering. */
const mustRepeatAtOnce = (
  { mustRepeat, mode }: TransactionAttempt,
  error: unknown,
): boolean => mustRepeat || (error instanceof DeferralFailed && mode.mayDefer);

const mayRetry = (
  error: unknown,
  elapsedMs: number,
  { deadlineMs = RETRY_DEADLINE_MS, conflictRetryMs = deadlineMs, runsOnce }: RunOptions,
): boolean =>
  !runsOnce &&
  isTransientTransactionError(error) &&
  elapsedMs < (isWriteConflict(error) ? conflictRetryMs : deadlineMs);

/**
 * Replaces a write conflict with a SelfConflictError if the transaction's callback has called an action that has
 * committed. The transaction probably conflicts with that action's writes, and would do so in every retry. Event
 * handlers and jobs count a SelfConflictError as a failure, whereas they would retry a normal conflict for a day.
 */
const detectSelfConflict = (error: unknown, attempt: TransactionAttempt): unknown =>
  isWriteConflict(error) && attempt.hasCalleeCommit
    ? Object.assign(new SelfConflictError(), { cause: error })
    : error;

/**
 * Starts the session of a new attempt, and its transaction.
 * @param lastOperationTime the previous attempt's time, so that the new snapshot includes the write that caused its
 * conflict
 */
function startSession(
  run: CallbackRun,
  lastOperationTime: Timestamp | undefined,
): ClientSession {
  const session = run.attempt.client.startSession();
  if (lastOperationTime) session.advanceOperationTime(lastOperationTime);
  registerRun(session, run);
  // Code that uses its `tx` too late gets an ended session, because nothing would end it afterwards.
  if (run.attempt.state === "open") session.startTransaction(TRANSACTION_OPTIONS);
  else void session.endSession();
  return session;
}

async function prepareRetry(
  client: MongoClient,
  error: unknown,
  tries: number,
  elapsedMs: number,
): Promise<void> {
  if (isWriteConflict(error) && elapsedMs > ORPHAN_CHECK_AFTER_MS)
    await abortOrphanedTransactions(client);
  await delay(Math.random() * Math.min(500, 5 * 1.5 ** tries));
}

/**
 * Sends the buffered inserts of a callback that has thrown `error`, and throws that error again. If an insert fails,
 * its error is thrown instead, because without buffering it would have been thrown first.
 */
async function sendBeforeThrowing(
  attempt: TransactionAttempt,
  error: unknown,
): Promise<never> {
  const isFunctionError = !(error instanceof RunRepeated) && !attempt.queue.failure;
  if (isFunctionError && attempt.writes.hasDeferred) await attempt.send();
  throw error;
}

async function runAttempt<R>(
  run: CallbackRun,
  work: Work<R>,
  { signal, writeOnlyCommits, beforeCommit }: RunOptions,
): Promise<R> {
  const { attempt } = run;
  try {
    const workResult = runInScope({ ...getScope(), run }, () => work(run)).catch(
      (error: unknown) => sendBeforeThrowing(attempt, error),
    );
    const result = await abortable(run.end(await abortable(workResult, signal)), signal);
    const commitWriteOnly = writeOnlyCommits && attempt.handOver(writeOnlyCommits);
    await abortable(attempt.sendAll(), signal);
    if (beforeCommit && !commitWriteOnly) crashPoint(beforeCommit);
    attempt.beginCommit();
    const session = attempt.startedSession;
    if (commitWriteOnly) await commitWriteOnly();
    // The transaction's callback may already have committed or aborted through the session, which the driver's
    // `withTransaction` allows too. No commit is sent in that case.
    else if (session?.inTransaction()) await commit(session, signal);
    await session?.endSession();
    return result;
  } catch (attemptError) {
    const error = attempt.abort(attemptError);
    // The session is ended only after the queued operations, because the abort must not overtake the command that
    // starts the transaction.
    const sessionEnded = attempt.queue.idle
      .then(() => attempt.startedSession?.endSession())
      .catch(() => {});
    if (!signal?.aborted && !(error instanceof CommitUnknownError)) {
      await sessionEnded;
      await attempt.queue.drain();
      for (const hook of attempt.rollbackHooks.toReversed()) hook();
    }
    throw error;
  }
}
