/** The running call and transaction, for code that is given neither: an inner transaction, a data layer, or a call. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Context } from "moleculer";
import type { Tx } from "./tx.ts";

export interface Scope {
  readonly ctx?: Context | null | undefined;
  readonly tx?: Tx | undefined;
  /** The transaction whose function has called this action. A call never joins it, because a remote one could not. */
  readonly callerTx?: Tx | undefined;
}

const NONE: Scope = {};
const storage = new AsyncLocalStorage<Scope>();
const calls = new WeakSet<Context>();

export const getScope = (): Scope => storage.getStore() ?? NONE;

/** The result is awaited in the scope, because a query of Mongoose begins only then. */
export const inScope = <R>(scope: Scope, work: () => R): Promise<Awaited<R>> =>
  storage.run(scope, async (): Promise<Awaited<R>> => await work());

export const leaveScope = <R>(work: () => R): R =>
  storage.getStore()?.tx ? storage.run(NONE, work) : work();

/** Runs an action or a listener of Moleculer. */
export function enterCall<R>(ctx: Context, next: (ctx: Context) => R): R {
  const { tx, callerTx } = getScope();
  calls.add(ctx);
  return storage.run({ ctx, callerTx: tx ?? callerTx }, next, ctx);
}

/** False for a context that the program has made itself. */
export const isCall = (ctx: Context): boolean => calls.has(ctx);
