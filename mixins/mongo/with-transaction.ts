/**
 * The transaction runner, through which actions, handlers, jobs and the backbone's own bookkeeping commit. The driver's
 * `withTransaction` shares one session between attempts, retries for 120 s, and does not always tell an unknown outcome.
 */

import { setTimeout as delay } from "node:timers/promises";
import type { ClientSession, MongoClient, Timestamp } from "mongodb";
import { CommitUnknownError, SelfConflictError } from "../util/errors/errors.ts";
import { isWriteConflict } from "../util/errors/failure.ts";
import { rethrowFromBackbone } from "../util/errors/origin.ts";
import { type CrashPoint, crashPoint } from "../util/process/crash-point.ts";
import { abortable } from "../util/time/abortable.ts";
import { DeferralFailed, type SendWrites } from "./batching/write-buffer.ts";
import { TRANSACTION } from "./client.ts";
import { commit, isTransientTransactionError } from "./commit.ts";
import { RolledBack } from "./guard-ending.ts";
import { endOrphans } from "./orphans.ts";
import { Run } from "./run.ts";
import { getScope, inScope, registerRun } from "./scope.ts";
import { createMissingCollections } from "./sharding.ts";
import {
  type AttemptMode,
  RunRepeated,
  TransactionAttempt,
} from "./transaction-attempt.ts";

export const DEADLINE_MS = 5_000;
/** After conflicts for this many milliseconds, we look for transactions of dead processes: a live one would have committed. */
const CONFLICT_MS = 100;

type Work<R> = (session: ClientSession, run: Run) => Promise<R>;

export interface RunOptions {
  /** No new attempt starts after this many milliseconds. Default: 5,000. */
  deadlineMs?: number;
  /** The same after a write conflict. Default: `deadlineMs`. */
  conflictMs?: number;
  /** Ends the transaction with the signal's reason, also while `work` hangs. A commit that has begun goes on. */
  signal?: AbortSignal | undefined;
  /** Commits the transactions that consist of nothing but collected writes. */
  writeOnlyCommits?: SendWrites | undefined;
  /** Awaited inserts are sent at once. */
  isPlain?: boolean | undefined;
  /** The first run is thrown away. */
  isStrict?: boolean | undefined;
  /** `work` is never repeated, so a conflict is thrown. It needs `isPlain`, and excludes `isStrict`. */
  runsOnce?: boolean | undefined;
  /** Reached when everything is sent, and nothing committed. */
  beforeCommit?: CrashPoint;
}

/**
 * `work` may run several times, unless `runsOnce` is set.
 * @throws CommitUnknownError; after any other error, nothing was committed
 */
export async function withTransaction<R>(
  client: MongoClient,
  work: Work<R>,
  options: RunOptions = {},
): Promise<R> {
  const { signal, isStrict, runsOnce = false } = options;
  if (isStrict) return rehearse(client, work, { ...options, isStrict: false });
  const since = performance.now();
  let seen: Timestamp | undefined;
  // With `runsOnce`, inner transactions that lock take turns from the start, because only another run could solve a deadlock.
  let mode: AttemptMode = { mayDefer: !options.isPlain, hasOneLine: runsOnce };
  let mayCreate = true;
  for (let tries = 1; ; tries++) {
    signal?.throwIfAborted();
    const session = startSession(client, seen);
    const attempt = new TransactionAttempt(client, session, mode);
    try {
      return await runAttempt(attempt, work, options);
    } catch (thrown) {
      const repeat = planRepeat(attempt, thrown, mode);
      if (repeat) {
        mode = repeat;
        continue;
      }
      const error = chooseError(attempt, thrown);
      if (
        mayCreate &&
        (await createMissingCollections(client, session, error)) &&
        !runsOnce
      ) {
        mayCreate = false;
        mode = { ...mode, failedBefore: undefined };
        continue;
      }
      const spent = performance.now() - since;
      if (!mayRetry(error, spent, options))
        return rethrowFromBackbone(explain(error, attempt));
      seen = session.operationTime;
      await prepareRetry(client, error, tries, spent);
    }
  }
}

/** Runs `work` up to its commit, rolls that back, and runs it again. */
function rehearse<R>(
  client: MongoClient,
  work: Work<R>,
  options: RunOptions,
): Promise<R> {
  const withoutCommit = async (session: ClientSession, run: Run): Promise<never> => {
    run.attempt.isRehearsal = true;
    await run.end(await work(session, run));
    throw new RunRepeated();
  };
  return withTransaction(client, withoutCommit, options).catch((error: unknown) =>
    error instanceof RunRepeated
      ? withTransaction(client, work, options)
      : Promise.reject(error),
  );
}

/** @returns the mode of the next attempt, if that follows at once */
function planRepeat(
  attempt: TransactionAttempt,
  thrown: unknown,
  mode: AttemptMode,
): AttemptMode | undefined {
  const next = {
    ...mode,
    mayDefer: false,
    hasOneLine: mode.hasOneLine || attempt.hasDeadlock,
  };
  if (attempt.mustRepeat) return next;
  if (!(thrown instanceof DeferralFailed && mode.mayDefer)) return undefined;
  if ("cause" in thrown) return { ...next, failedBefore: thrown };
  const error = thrown.duplicate;
  return { ...next, duplicate: error && { error, tried: attempt.tried } };
}

/** If a run that was to deliver an error has ended without one, the caller gets that of the run before. */
const chooseError = (attempt: TransactionAttempt, thrown: unknown): unknown =>
  attempt.onlyDeliversError &&
  (thrown instanceof RunRepeated || thrown instanceof RolledBack)
    ? attempt.mode.failedBefore?.cause
    : thrown;

const mayRetry = (
  error: unknown,
  spentMs: number,
  { deadlineMs = DEADLINE_MS, conflictMs = deadlineMs, runsOnce }: RunOptions,
): boolean =>
  !runsOnce &&
  isTransientTransactionError(error) &&
  spentMs < (isWriteConflict(error) ? conflictMs : deadlineMs);

/**
 * The transaction may be conflicting with an action that it calls itself, and would then do so in every attempt. Unlike a
 * conflict, a SelfConflictError counts as a failure, so that handlers and jobs do not try for a day.
 */
const explain = (error: unknown, attempt: TransactionAttempt): unknown =>
  isWriteConflict(error) && attempt.hasCalleeCommit
    ? Object.assign(new SelfConflictError(), { cause: error })
    : error;

/** @param seen the snapshot must include what the last attempt has conflicted with */
function startSession(client: MongoClient, seen: Timestamp | undefined): ClientSession {
  const session = client.startSession();
  if (seen) session.advanceOperationTime(seen);
  return session;
}

async function prepareRetry(
  client: MongoClient,
  error: unknown,
  tries: number,
  spentMs: number,
): Promise<void> {
  if (isWriteConflict(error) && spentMs > CONFLICT_MS) await endOrphans(client);
  await delay(Math.random() * Math.min(500, 5 * 1.5 ** tries));
}

async function runAttempt<R>(
  attempt: TransactionAttempt,
  work: Work<R>,
  { signal, writeOnlyCommits, beforeCommit }: RunOptions,
): Promise<R> {
  const { session } = attempt;
  const run = new Run(attempt);
  registerRun(session, run);
  session.startTransaction(TRANSACTION);
  try {
    const working = inScope({ ...getScope(), run }, () => work(session, run)).catch(
      async (error: unknown) => {
        // Deferred inserts are still sent: had they been immediate, one of them might have thrown before this error.
        const isOwn = !(error instanceof RunRepeated) && !attempt.queue.failure;
        if (isOwn && attempt.writes.hasDeferred) await attempt.send();
        throw error;
      },
    );
    const result = await abortable(run.end(await abortable(working, signal)), signal);
    if (attempt.mode.duplicate) await abortable(attempt.checkRows(), signal);
    const writeOnly = writeOnlyCommits && attempt.handOver(writeOnlyCommits);
    await abortable(attempt.send(), signal);
    if (beforeCommit && !writeOnly) crashPoint(beforeCommit);
    attempt.beginCommit();
    if (writeOnly) await writeOnly();
    // A function may end the transaction itself, as with the driver's `withTransaction`.
    else if (session.inTransaction()) await commit(session, signal);
    await session.endSession();
    return result;
  } catch (thrown) {
    const error = attempt.abort(thrown);
    // An abort must not overtake the command that begins the transaction.
    const released = attempt.queue.idle.then(() => session.endSession()).catch(() => {});
    if (!signal?.aborted && !(error instanceof CommitUnknownError)) {
      await released;
      await attempt.queue.drain();
      for (const hook of attempt.rollbackHooks.toReversed()) hook();
    }
    throw error;
  }
}
