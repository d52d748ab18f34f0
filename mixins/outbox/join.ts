/** The one way into a transaction: inside another one it joins, and otherwise it begins its own. */

import type { Context } from "moleculer";
import type { Db } from "mongodb";
import type { TransactionAttempt } from "../mongo/attempt.ts";
import { isCopyable } from "../mongo/snapshot.ts";
import { rethrowFromProgram } from "../util/errors/origin.ts";
import { warnOnce } from "../util/process/warnings.ts";
import { Checkpoint } from "../util/values/checkpoint.ts";
import { getScope, inScope, isCall } from "./scope.ts";
import {
  findTxAttempt,
  openTx,
  type TransactionOptions,
  type Tx,
} from "./transaction.ts";

type Work<R> = (tx: Tx) => Promise<R>;

/** The transaction that work on this database is a part of, if any. @param ctx the call that the work belongs to */
export function findOuterTx(db: Db, ctx?: Context | null): Tx | undefined {
  const { tx, ctx: running } = getScope();
  const attempt = findTxAttempt(tx);
  // A branch that outlives a failed attempt must fail too, because the next attempt repeats it.
  if (!tx || !attempt || attempt.hasSucceeded) return undefined;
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
  return outer ? join(outer, options, work) : runOwn(ctx, work, begin);
}

async function runOwn<R>(
  ctx: Context | null | undefined,
  work: Work<R>,
  begin: (work: Work<R>) => Promise<R>,
): Promise<R> {
  const { ctx: running, callerTx } = getScope();
  const call = ctx ?? running;
  let last: Tx | undefined;
  let restore: (() => void) | undefined;
  const result = await begin((tx) => {
    if (restore) restore();
    else if (call) restore = saveInput(call);
    // The content of an instance can't be restored, so no deferral may cause a second run.
    if (!isCopyable(call?.params)) findTxAttempt(tx)?.stopDeferring();
    last = tx;
    return inScope({ ctx: call, tx }, () => work(tx)).catch(rethrowFromProgram);
  });
  if (findTxAttempt(last)?.hasWritten) {
    findTxAttempt(callerTx)?.noteCalleeCommit();
    noteCommit(call);
  }
  return result;
}

/** @returns what puts it back before another run */
function saveInput({ params, meta, locals }: Context): () => void {
  const checkpoint = new Checkpoint([params, meta]);
  // What they refer to may be shared with other calls, such as a cache.
  if (locals) checkpoint.saveMembers(locals);
  return () => {
    // A called action's commit outlives the run that has called it.
    const { $idempotencyCommitted }: KeyedMeta = meta ?? {};
    checkpoint.restore();
    if ($idempotencyCommitted) Object.assign(meta, { $idempotencyCommitted });
  };
}

function join<R>(outer: Tx, options: TransactionOptions, work: Work<R>): Promise<R> {
  const attempt = findTxAttempt(outer) as TransactionAttempt;
  return attempt.nest(async () => {
    if (outer.db === options.db) return work(outer);
    // Another service has its own database, outbox and jobs.
    const own = { ...options, cause: outer.cause };
    const { tx, committed } = openTx(own, attempt.session, attempt);
    outer.afterCommit(committed);
    return inScope({ ...getScope(), tx }, () => work(tx));
  });
}

/** What an action with an idempotency key has put into the `meta` of its calls. */
export interface KeyedMeta {
  /** Tells the actions that a running one calls that the key in their `meta` is not theirs. */
  $idempotencyOf?: { action: string; key: string };
  /** Tells that action, by its key, of a commit that a second run would repeat. */
  $idempotencyCommitted?: string;
}

/** Moleculer returns `meta` to the caller, so this also reaches an action with a key on another node. */
function noteCommit(ctx: Context | null | undefined): void {
  const meta: KeyedMeta | undefined = ctx?.meta;
  if (meta?.$idempotencyOf) meta.$idempotencyCommitted = meta.$idempotencyOf.key;
}
