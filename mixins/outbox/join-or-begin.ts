/**
 * The entry point for a service's transactions, such as those of `this.transaction`. Inside another transaction, the
 * function joins that transaction, and otherwise a new one begins. The function may run several times, so it must have
 * no effects outside MongoDB.
 */

import type { Context } from "moleculer";
import type { Db } from "mongodb";
import type { CallbackRunner } from "../compat/restore-input/input-restorer.ts";
import { RolledBack } from "../mongo/guard-session.ts";
import type { CallbackRun } from "../mongo/run.ts";
import {
  findRun,
  getScope,
  isCallContext,
  runInScope,
  type Scope,
} from "../mongo/scope.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { rethrowFromApplication } from "../util/errors/origin.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { type OpenTx, openTx, type TransactionOptions, type Tx } from "./tx.ts";

type Work<R> = (tx: Tx) => Promise<R>;

/**
 * Returns the running transaction that new work on this database should join, or undefined if the work needs its own
 * transaction.
 * @param ctx the call that the new work belongs to
 */
export function findOuterTx(db: Db, ctx?: Context | null): Tx | undefined {
  const { tx, ctx: currentCtx } = getScope() as Scope & { tx?: Tx };
  // `tx` is skipped only if its callback has succeeded. Code that is still running after its transaction has failed
  // therefore joins the failed transaction, and fails too. In a new transaction, it would commit writes that the retry
  // makes a second time.
  if (!tx || findRun(tx)?.hasSucceeded) return undefined;
  // The contexts are compared, because an application's queue or mutex may run one call's code in the async context of
  // another call.
  const isOtherCall = ctx && ctx !== currentCtx && isCallContext(ctx);
  if (!isOtherCall && tx.db.client === db.client) return tx;
  warnOnce(
    "BACKBONE_SEPARATE_TRANSACTION",
    `A transaction on ${db.databaseName} has begun inside one of another ${isOtherCall ? "call" : "broker"}, and commits by itself; remedy: ${isOtherCall ? "to join, pass null as its ctx" : "begin it afterwards"}.`,
  );
  return undefined;
}

/**
 * Runs `work` as part of the enclosing transaction if there is one, and otherwise in a new transaction.
 * @param begin runs a function in a new transaction, possibly several times
 */
export function joinOrBegin<R>(
  options: TransactionOptions,
  ctx: Context | null | undefined,
  work: Work<R>,
  begin: (work: Work<R>) => Promise<R>,
): Promise<R> {
  const outerTx = findOuterTx(options.db, ctx);
  return outerTx
    ? runNested(outerTx, options, work)
    : runInNewTransaction(options, ctx, work, begin);
}

async function runInNewTransaction<R>(
  { inputRestorer }: TransactionOptions,
  ctx: Context | null | undefined,
  work: Work<R>,
  begin: (work: Work<R>) => Promise<R>,
): Promise<R> {
  const { ctx: currentCtx, caller } = getScope();
  const callCtx = ctx ?? currentCtx;
  let lastRun: CallbackRun | undefined;
  const transact = (runFunction: CallbackRunner<R>): Promise<R> =>
    begin((tx) => {
      const run = findRun(tx) as CallbackRun;
      const runWork = () => runInScope({ ctx: callCtx, tx, run }, () => work(tx));
      lastRun = run;
      return runFunction(run.attempt, runWork).catch(rethrowFromApplication);
    });
  const result = await (callCtx && inputRestorer
    ? inputRestorer.watchTransaction(callCtx, transact)
    : transact((_, runWork) => runWork()));
  if (lastRun?.hasSucceeded && lastRun.writes > 0) {
    if (caller) caller.attempt.hasCalleeCommit = true;
    recordCommitInMeta(callCtx);
  }
  return result;
}

function runNested<R>(
  outerTx: Tx,
  options: TransactionOptions,
  work: Work<R>,
): Promise<R> {
  const run = findRun(outerTx) as CallbackRun;
  const runWork = (tx: Tx): Promise<R> =>
    runInScope({ ...getScope(), tx, run }, () => work(tx));
  return run.nest(async () => {
    if (outerTx.db === options.db) return runWork(outerTx);
    // The nested transaction belongs to another service, so it gets its own `tx` for that service's database, outbox
    // and jobs.
    const { tx, runCommitHooks } = openTx({ ...options, cause: outerTx.cause }, run);
    outerTx.afterCommit(runCommitHooks);
    return runWork(tx);
  });
}

/**
 * The internal fields that an action with an idempotency key adds to `ctx.meta`. The actions that it calls inherit
 * them.
 */
export interface KeyedMeta {
  /**
   * The action that was called with the key. Other actions inherit the key through `meta`, and this field tells them to
   * ignore it.
   */
  $idempotencyOf?: { action: string; key: string };
  /**
   * Set to the idempotency key when a transaction of the call has committed a write, also in a called action. It tells
   * the action that owns the key that running again would repeat a change.
   */
  $idempotencyCommitted?: string;
}

/**
 * Records in `ctx.meta` that a call with an idempotency key has committed a change. Moleculer copies `meta` back to the
 * caller, so the record also reaches a calling action on another node.
 */
function recordCommitInMeta(ctx: Context | null | undefined): void {
  const meta: KeyedMeta | undefined = ctx?.meta;
  if (meta?.$idempotencyOf) meta.$idempotencyCommitted = meta.$idempotencyOf.key;
}

/** Runs `work` in a new transaction, whose commit waits for a majority and the journal. */
export function inTransaction<O extends string, R>(
  options: TransactionOptions,
  work: (tx: Tx<O>) => Promise<R>,
): Promise<R> {
  const { client, sendsInserts, isPlain, isStrict, runsOnce } = options;
  const writeOnlyCommits = isPlain ? undefined : options.writeOnlyCommits;
  const commitResult = withTransaction(
    client,
    async (_, run) => {
      const { tx, runCommitHooks } = openTx<O>(options, run);
      return { result: await run.end(await work(tx)), runCommitHooks };
    },
    {
      writeOnlyCommits,
      isPlain: isPlain || sendsInserts,
      isStrict,
      runsOnce,
      beforeCommit: "service.in-transaction",
    },
  );
  return finishCommit(commitResult);
}

export interface CommitResult extends Pick<OpenTx<string>, "runCommitHooks"> {
  readonly result?: unknown;
}

/**
 * Waits for the commit, and then runs the `afterCommit` hooks in the caller's async context.
 * @returns the result of the transaction's callback, even if the callback has aborted the transaction
 */
export function finishCommit<R>(commitResult: Promise<CommitResult>): Promise<R> {
  return commitResult.then(
    ({ result, runCommitHooks }) => {
      crashPoint("service.after-commit");
      runCommitHooks();
      return result as R;
    },
    (error: unknown) =>
      error instanceof RolledBack ? (error.result as R) : Promise.reject(error),
  );
}
