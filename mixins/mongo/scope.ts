/** The running call and transaction, for code that is given neither: an inner transaction, a data layer, or a call. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Context } from "moleculer";
import type { MongoClient } from "mongodb";
import { createHiddenField } from "../util/values/hidden-field.ts";
import type { Batch } from "./batching/batch.ts";
import type { Run } from "./run.ts";

export interface Scope {
  readonly ctx?: Context | null | undefined;
  readonly run?: Run | undefined;
  /** The `tx` that the function was given. The backbone's own transactions have none. */
  readonly tx?: object | undefined;
  /** The function that has called this action. A call never joins its transaction, because a remote one could not. */
  readonly caller?: Run | undefined;
}

const NONE: Scope = {};
const storage = new AsyncLocalStorage<Scope>();
const calls = new WeakSet<Context>();
const runs = createHiddenField<object, Run>();

export const getScope = (): Scope => storage.getStore() ?? NONE;

/** The result is awaited in the scope, because a query of Mongoose begins only then. */
export const inScope = <R>(scope: Scope, work: () => R): Promise<Awaited<R>> =>
  storage.run(scope, async (): Promise<Awaited<R>> => await work());

export const leaveScope = <R>(work: () => R): R =>
  getScope().run ? storage.run(NONE, work) : work();

/** Runs an action or a listener of Moleculer. */
export function enterCall<R>(ctx: Context, next: (ctx: Context) => R): R {
  const { run, caller } = getScope();
  calls.add(ctx);
  return storage.run({ ctx, caller: run ?? caller }, next, ctx);
}

/** False for a context that the program has made itself. */
export const isCall = (ctx: Context): boolean => calls.has(ctx);

/** @param handle a session or a `tx` */
export const registerRun = (handle: object, run: Run): void => runs.set(handle, run);

/** The run behind a session or a `tx`, if that is one of ours. It may have ended. */
export function findRun(handle: unknown): Run | undefined {
  const { run } = getScope();
  // The current run is preferred, because several runs may share one session.
  return run && run.attempt.session === handle ? run : runs.get(handle);
}

/** Finds the running handler's batch through the async context, because a read without `tx` has no session to find it by. */
export function findBatch(): Batch | undefined {
  const { run, caller } = getScope();
  return run?.attempt.batch ?? caller?.attempt.batch;
}

/** The clients in whose transactions the models of Mongoose take part. */
export const ambientClients = new WeakSet<MongoClient>();

/** The run that a model's operation belongs to: that of its session, or else the one in whose function it is made. */
export function findAmbient(session?: unknown): Run | undefined {
  const run = session ? findRun(session) : getScope().run;
  return run && ambientClients.has(run.attempt.client) ? run : undefined;
}
