/**
 * Through a router, a change stream holds an event back until every shard has passed its time, which an idle one does only
 * every 10 s. So the node that has committed tells the relay. A hint may be lost: the stream still brings every row.
 */
import type { ServiceBroker } from "moleculer";

export const HINT_EVENT = "relay.committed";
/** Keeps hints from services that listen to all events. */
export const HINT_GROUP = "backbone-relay";

export interface Hint {
  database: string;
  /** Of outbox rows, in the order of their commits. */
  ids: string[];
}

/** Rows that are committed together share a hint. */
export function createHintSender(
  broker: ServiceBroker,
): (database: string, id: string) => void {
  const waiting = new Map<string, string[]>();
  const send = (): void => {
    for (const [database, ids] of waiting)
      broker
        .broadcast(HINT_EVENT, { database, ids } satisfies Hint, { groups: [HINT_GROUP] })
        .catch(() => {});
    waiting.clear();
  };
  return (database, id) => {
    if (waiting.size === 0) setImmediate(send);
    const ids = waiting.get(database);
    if (ids) ids.push(id);
    else waiting.set(database, [id]);
  };
}
