/**
 * Keeps the current Moleculer call and the current transaction in an AsyncLocalStorage. Code that gets neither as an
 * argument finds them here, such as nested transactions, Mongoose models, and calls of actions.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Context } from "moleculer";
import type { MongoClient } from "mongodb";
import { createHiddenField } from "../util/values/hidden-field.ts";
import type { Batch } from "./batching/batch.ts";
import type { CallbackRun } from "./run.ts";

export interface Scope {
  readonly ctx?: Context | null | undefined;
  readonly run?: CallbackRun | undefined;
  /** The `tx` that was passed to the transaction's callback. It is undefined in the library's internal transactions. */
  readonly tx?: object | undefined;
  /**
   * Set if the current action was called from inside a transaction. It is the execution of that transaction's callback.
   * The action itself is never part of the transaction, so that local actions behave like remote ones.
   */
  readonly caller?: CallbackRun | undefined;
  /** The `BackgroundRun` of the current event handler or job. An action that it calls doesn't inherit it. */
  readonly background?: object | undefined;
  /** The context of the current action, if it has joined its caller's transaction. `ctx` then stays the caller's. */
  readonly joinedCall?: Context | undefined;
  /** The innermost running transaction of a joined action, as an object that only identifies it. */
  readonly joinedTx?: object | undefined;
}

const EMPTY_SCOPE: Scope = {};
const storage = new AsyncLocalStorage<Scope>();
const callContexts = createHiddenField<Context, true>();
const runs = createHiddenField<object, CallbackRun>();

export const getScope = (): Scope => storage.getStore() ?? EMPTY_SCOPE;

/**
 * Runs `work` in the given scope. Its result is awaited inside the scope too, because a Mongoose query starts only when
 * it is awaited.
 */
export const runInScope = <R>(scope: Scope, work: () => R): Promise<Awaited<R>> =>
  storage.run(scope, async (): Promise<Awaited<R>> => await work());

export const leaveScope = <R>(work: () => R): R =>
  getScope().run ? storage.run(EMPTY_SCOPE, work) : work();

/** Runs a Moleculer action or event listener in a new scope, outside any transaction of its caller. */
export function enterCall<R>(ctx: Context, next: (ctx: Context) => R): R {
  const { run, caller } = getScope();
  callContexts.set(ctx, true);
  return storage.run({ ctx, caller: run ?? caller }, next, ctx);
}

/**
 * Whether Moleculer has passed this context to an action or listener. It is false for a context that the application
 * has created itself.
 */
export const isCallContext = (ctx: Context): boolean => callContexts.get(ctx) === true;

/** Links a session or a `tx` object to the execution of a transaction's callback (`run`) that uses it, for `findRun`. */
export const registerRun = (handle: object, run: CallbackRun): void =>
  runs.set(handle, run);

/**
 * Returns the execution of a transaction's callback that a session or a `tx` belongs to. That execution may have ended.
 * Returns undefined for a session that the library has not created.
 */
export function findRun(handle: unknown): CallbackRun | undefined {
  const { run } = getScope();
  // The callback that is executing now is preferred, because several callbacks may share one session.
  return handle && run?.attempt.hasSession(handle) ? run : runs.get(handle);
}

/**
 * Returns the batch of event handlers that the calling code runs in. It uses the async context, because a read outside
 * `tx` has no session that would lead to the batch.
 */
export function findBatch(): Batch | undefined {
  const { run, caller } = getScope();
  return run?.attempt.batch ?? caller?.attempt.batch;
}

/**
 * The library's clients for which `mongooseTransactions()` is installed. Mongoose models take part in the transactions
 * of these clients.
 */
export const mongooseEnabledClients = new WeakSet<MongoClient>();

/**
 * Returns the execution of a transaction's callback that a Mongoose operation belongs to, if any. It is found through
 * `session` if one is given, and otherwise through the async context.
 */
export function findMongooseRun(session?: unknown): CallbackRun | undefined {
  const run = session ? findRun(session) : getScope().run;
  return run && mongooseEnabledClients.has(run.attempt.client) ? run : undefined;
}
