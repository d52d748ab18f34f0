/** The running call and transaction, for moleculer-db's adapter: moleculer-db passes neither to it. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { Context, Service } from "moleculer";
import type { Tx } from "../outbox/transaction.ts";
import { partOf } from "../values/part-of.ts";

export interface Scope {
  readonly service: Service;
  readonly ctx?: Context | null | undefined;
  readonly tx?: Tx;
}

const storage = new AsyncLocalStorage<Scope>();

/** Other services do not pay for the storage. */
export const needsScope = ({ schema }: Service): boolean =>
  partOf(partOf(schema, "adapter"), "writesEvents") === true;

export const inScope = <R>(scope: Scope, work: () => R): R =>
  needsScope(scope.service) ? storage.run(scope, work) : work();

/** That of another service does not count: it has its own database. */
export function scopeOf(service: Service): Scope {
  const scope = storage.getStore();
  return scope?.service === service ? scope : { service };
}
