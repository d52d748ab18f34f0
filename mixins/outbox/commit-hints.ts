/**
 * Through a router, a change stream holds an event back until every shard has passed its time, which an idle one does only
 * every 10 s. So the node that has committed tells the relay. A hint may be lost: the stream still brings every row.
 */
import type { ServiceBroker } from "moleculer";
import { oncePerTurn } from "../mongo/once-per-turn.ts";

export const HINT_EVENT = "relay.committed";
/** Keeps hints from services that listen to all events. */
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
