/**
 * The one way into a transaction that commits business data and outbox rows together: inside another one it joins, and
 * otherwise it begins its own. The function may run several times, so it must have no effects outside MongoDB.
 */

import type { Context } from "moleculer";
import type { Db } from "mongodb";
import type { RunFunction } from "../compat/restore-input/input-restorer.ts";
import { RolledBack } from "../mongo/guard-ending.ts";
import type { Run } from "../mongo/run.ts";
import { findRun, getScope, inScope, isCall, type Scope } from "../mongo/scope.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { rethrowFromApplication } from "../util/errors/origin.ts";
import { crashPoint } from "../util/process/crash-point.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { type OpenTx, openTx, type TransactionOptions, type Tx } from "./tx.ts";

type Work<R> = (tx: Tx) => Promise<R>;

/** The transaction that work on this database is a part of, if any. @param ctx the call that the work belongs to */
export function findOuterTx(db: Db, ctx?: Context | null): Tx | undefined {
  const { tx, ctx: running } = getScope() as Scope & { tx?: Tx };
  // Code that outlives a failed attempt still joins it and fails. Otherwise it would commit what the next attempt repeats.
  if (!tx || findRun(tx)?.hasSucceeded) return undefined;
  // A queue or a lock of the application may run one call's code in the scope of another.
  const isOtherCall = ctx && ctx !== running && isCall(ctx);
  if (!isOtherCall && tx.db.client === db.client) return tx;
  warnOnce(
    "BACKBONE_SEPARATE_TRANSACTION",
    `A transaction on ${db.databaseName} has begun inside one of another ${isOtherCall ? "call" : "broker"}, and commits by itself; remedy: ${isOtherCall ? "to join, pass null as its ctx" : "begin it afterwards"}.`,
  );
  return undefined;
}

/** @param begin runs the function in a new transaction, maybe several times */
export function joinOrBegin<R>(
  options: TransactionOptions,
  ctx: Context | null | undefined,
  work: Work<R>,
  begin: (work: Work<R>) => Promise<R>,
): Promise<R> {
  const outer = findOuterTx(options.db, ctx);
  return outer ? join(outer, options, work) : runOwn(options, ctx, work, begin);
}

async function runOwn<R>(
  { inputRestorer }: TransactionOptions,
  ctx: Context | null | undefined,
  work: Work<R>,
  begin: (work: Work<R>) => Promise<R>,
): Promise<R> {
  const { ctx: running, caller } = getScope();
  const call = ctx ?? running;
  let last: Run | undefined;
  const transact = (runFunction: RunFunction<R>): Promise<R> =>
    begin((tx) => {
      const run = findRun(tx) as Run;
      const enter = () => inScope({ ctx: call, tx, run }, () => work(tx));
      last = run;
      return runFunction(run.attempt, enter).catch(rethrowFromApplication);
    });
  const result = await (call && inputRestorer
    ? inputRestorer.watchTransaction(call, transact)
    : transact((_, enter) => enter()));
  if (last?.hasSucceeded && last.writes > 0) {
    if (caller) caller.attempt.hasCalleeCommit = true;
    noteCommit(call);
  }
  return result;
}

function join<R>(outer: Tx, options: TransactionOptions, work: Work<R>): Promise<R> {
  const run = findRun(outer) as Run;
  const enter = (tx: Tx): Promise<R> =>
    inScope({ ...getScope(), tx, run }, () => work(tx));
  return run.nest(async () => {
    if (outer.db === options.db) return enter(outer);
    // Another service has its own database, outbox and jobs.
    const { tx, committed } = openTx({ ...options, cause: outer.cause }, run);
    outer.afterCommit(committed);
    return enter(tx);
  });
}

/** What an action with an idempotency key has put into the `meta` of its calls. */
export interface KeyedMeta {
  /** This names the action that owns the key, so that the actions it calls do not take the inherited key for their own. */
  $idempotencyOf?: { action: string; key: string };
  /** A transaction sets this to the key after its commit, so the key's owner knows that a second run would repeat an effect. */
  $idempotencyCommitted?: string;
}

/** Moleculer returns `meta` to the caller, so this also reaches an action with a key on another node. */
function noteCommit(ctx: Context | null | undefined): void {
  const meta: KeyedMeta | undefined = ctx?.meta;
  if (meta?.$idempotencyOf) meta.$idempotencyCommitted = meta.$idempotencyOf.key;
}

/** Runs `work` in a transaction with majority and journaled writes. */
export function inTransaction<O extends string, R>(
  options: TransactionOptions,
  work: (tx: Tx<O>) => Promise<R>,
): Promise<R> {
  const { client, isPlain, isStrict, runsOnce } = options;
  const writeOnlyCommits = isPlain ? undefined : options.writeOnlyCommits;
  const committing = withTransaction(
    client,
    async (_, run) => {
      const { tx, committed } = openTx<O>(options, run);
      return { result: await run.end(await work(tx)), committed };
    },
    {
      writeOnlyCommits,
      isPlain,
      isStrict,
      runsOnce,
      beforeCommit: "service.in-transaction",
    },
  );
  return finish(committing);
}

export interface Committed extends Pick<OpenTx<string>, "committed"> {
  readonly result?: unknown;
}

/** Runs the hooks, in the caller's async context. @returns the function's result, also if it has aborted */
export function finish<R>(committing: Promise<Committed>): Promise<R> {
  return committing.then(
    ({ result, committed }) => {
      crashPoint("service.after-commit");
      committed();
      return result as R;
    },
    (error: unknown) =>
      error instanceof RolledBack ? (error.result as R) : Promise.reject(error),
  );
}
