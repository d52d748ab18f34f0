/** Sends events again to one queue, whatever its bindings are. */
import { messageOf } from "../amqp/message.ts";
import type { ConfirmedPublisher } from "../amqp/publisher.ts";
import type { Backbone } from "../backbone.ts";
import type { Logger } from "../contracts/tools.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";

/** Rows read at once; with the largest events this is 25 MB. */
const PAGE = 100;

export interface Resending {
  backbone: Backbone;
  publisher: ConfirmedPublisher;
  logger: Logger;
  mayGoOn: () => boolean;
  /** The names of the databases that have an outbox. */
  databases: readonly string[];
}

/**
 * @returns the ids of the events that an outbox has
 * @throws unless the queue has taken them all
 */
export async function resendToQueue(
  { backbone, publisher, mayGoOn, databases }: Resending,
  eventIds: readonly string[],
  queue: string,
): Promise<Set<string>> {
  const sent = new Set<string>();
  const target = { queue, headers: {} };
  for (const database of databases)
    for (let at = 0; at < eventIds.length; at += PAGE) {
      const rows = await ownCollection<OutboxRow>(backbone.client.db(database), OUTBOX)
        .find({ _id: { $in: eventIds.slice(at, at + PAGE) } })
        .toArray();
      if (!mayGoOn()) throw new Error("the term ended");
      const outcomes = await Promise.all(
        rows.map((row) => publisher.published(messageOf({ ...row, target }))),
      );
      if (outcomes.some(({ kind }) => kind === "unroutable" || kind === "refused"))
        throw new Error(`${queue} has not taken them`);
      for (const { _id } of rows) sent.add(_id);
    }
  return sent;
}
