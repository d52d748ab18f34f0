/** The running call and transaction, for code that is given neither: moleculer-db's adapter, or a service's methods. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Context, Service } from "moleculer";
import type { Tx } from "../outbox/transaction.ts";

export interface Scope {
  readonly service: Service;
  readonly ctx?: Context | null | undefined;
  readonly tx?: Tx | undefined;
  /** The transaction whose function has called this action. A call never joins it, because a remote one could not. */
  readonly callerTx?: Tx | undefined;
}

type Handler = (ctx: Context) => Promise<unknown>;

const storage = new AsyncLocalStorage<Scope>();

export const inScope = <R>(scope: Scope, work: () => R): R => storage.run(scope, work);

/** For the actions and the Moleculer events of a service. */
export const withScope =
  (service: Service, next: Handler): Handler =>
  (ctx) => {
    const outer = storage.getStore();
    const callerTx = outer?.tx ?? outer?.callerTx;
    return storage.run({ service, ctx, callerTx }, next, ctx);
  };

/** That of another service does not count: it has its own database. */
export function scopeOf(service: Service): Scope {
  const scope = storage.getStore();
  return scope?.service === service ? scope : { service };
}
