/** The running transaction, for data layers whose callers pass no session. Only the clients that need it pay for it. */
import { AsyncLocalStorage } from "node:async_hooks";
import type { ClientSession, MongoClient } from "mongodb";
import type { TransactionAttempt } from "./attempt.ts";

export interface Ambient {
  readonly client: MongoClient;
  readonly session: ClientSession;
  readonly attempt: TransactionAttempt;
}

const storage = new AsyncLocalStorage<Ambient | undefined>();
const clients = new WeakSet<MongoClient>();
const bySession = new WeakMap<object, Ambient>();

export const enableAmbient = (client: MongoClient): void => void clients.add(client);
export const hasAmbient = (client: MongoClient): boolean => clients.has(client);

/** The transaction of the session; without one, the transaction in whose function the caller runs. */
export const findAmbient = (session?: unknown): Ambient | undefined =>
  session ? bySession.get(session) : storage.getStore();

export function enterAmbient<R>(ambient: Ambient, work: () => R): R {
  if (!clients.has(ambient.client)) return work();
  bySession.set(ambient.session, ambient);
  return storage.run(ambient, work);
}

export const leaveAmbient = <R>(work: () => R): R =>
  storage.getStore() ? storage.run(undefined, work) : work();
