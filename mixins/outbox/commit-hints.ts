/**
 * Tells the relay of newly committed outbox rows on a sharded cluster, so that it need not wait for its change stream.
 * There, the stream delays a change until every shard has passed the change's time, which an idle shard does only every
 * 10 s. A lost hint does no harm, because the stream still delivers every row.
 */
import type { ServiceBroker } from "moleculer";
import { batchPerTick } from "../base/mongo/batching/batch-per-tick.ts";

export const HINT_EVENT = "relay.committed";
/**
 * The Moleculer group that receives the hints. They go only to this group, so that services which listen to all events
 * don't get them.
 */
export const HINT_GROUP = "backbone-relay";

export interface Hint {
  database: string;
  /** The ids of the new outbox rows, in the order of their commits. */
  ids: string[];
}

/**
 * Returns a function that tells the relay of a committed row. Rows that are committed together are sent in one message.
 */
export const createHintSender = (broker: ServiceBroker) =>
  batchPerTick(({ databaseName: database }, ids: string[]) =>
    broker
      .broadcast(HINT_EVENT, { database, ids } satisfies Hint, { groups: [HINT_GROUP] })
      .catch(() => {}),
  );
