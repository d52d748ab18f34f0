/** Sends stored events again, directly to one queue, regardless of that queue's bindings. */

import type { Backbone } from "../backbone.ts";
import { toAmqpMessage } from "../base/amqp/message.ts";
import type { ConfirmedPublisher } from "../base/amqp/publisher.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { OUTBOX, type OutboxRow } from "../outbox/row.ts";

/** The number of outbox rows that are read at once. With the largest events, this is 25 MB. */
const ROWS_PER_READ = 100;

export interface LeaderTaskContext {
  backbone: Backbone;
  publisher: ConfirmedPublisher;
  logger: Logger;
  shouldContinue: () => boolean;
  /** The names of the databases that have an outbox. */
  databases: readonly string[];
}

/**
 * Looks the events up in the outboxes, and sends them directly to `queue`.
 * @returns the ids of the events that were sent, and of those that can't be, such as oversized ones. The other events are
 * in no outbox.
 * @throws if the queue is missing or rejects an event, or if this relay stops being the leader
 */
export async function resendToQueue(
  { backbone, publisher, logger, shouldContinue, databases }: LeaderTaskContext,
  eventIds: readonly string[],
  queue: string,
): Promise<{ sentIds: Set<string>; failedIds: Set<string> }> {
  const [sentIds, failedIds] = [new Set<string>(), new Set<string>()];
  const target = { queue, headers: {} };
  const send = async (row: OutboxRow): Promise<string> => {
    const outcome = await publisher.publishAndWait(toAmqpMessage({ ...row, target }));
    (outcome.kind === "failed" ? failedIds : sentIds).add(row._id);
    if (outcome.kind === "failed")
      logger.warn(`Relay: ${queue} can't get the event ${row._id} (${outcome.reason}).`);
    return outcome.kind;
  };
  for (const database of databases)
    for (let offset = 0; offset < eventIds.length; offset += ROWS_PER_READ) {
      const rows = await libraryCollection<OutboxRow>(
        backbone.client.db(database),
        OUTBOX,
      )
        .find({ _id: { $in: eventIds.slice(offset, offset + ROWS_PER_READ) } })
        .toArray();
      if (!shouldContinue()) throw new Error("the term ended");
      const outcomes = await Promise.all(rows.map(send));
      if (outcomes.includes("unroutable") || outcomes.includes("refused"))
        throw new Error(`${queue} has not taken them`);
    }
  return { sentIds, failedIds };
}
