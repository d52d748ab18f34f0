/**
 * On a sharded cluster, a change stream holds an event back until every shard has passed its time, which an idle shard does only
 * every 10 s. So a node sends the relay a hint with the ids of the rows that it has committed. A hint may be lost, because the
 * stream still brings every row.
 */
import type { ServiceBroker } from "moleculer";
import { oncePerTurn } from "../mongo/batching/once-per-turn.ts";

export const HINT_EVENT = "relay.committed";
/** Hints go to this Moleculer group only, so that services which listen to all events do not receive them. */
export const HINT_GROUP = "backbone-relay";

export interface Hint {
  database: string;
  /** Of outbox rows, in the order of their commits. */
  ids: string[];
}

/** Rows that are committed together share a hint. */
export const createHintSender = (broker: ServiceBroker) =>
  oncePerTurn(({ databaseName: database }, ids: string[]) =>
    broker
      .broadcast(HINT_EVENT, { database, ids } satisfies Hint, { groups: [HINT_GROUP] })
      .catch(() => {}),
  );
