/** Metrics of every service: outbox, queues, dead letters. */

import type { Channel } from "amqplib";
import { onOwnChannel } from "../amqp/own-channel.ts";
import type { Backbone } from "../backbone.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { countWaiting, oldestWaiting } from "../outbox/waiting-rows.ts";

/** Counting stops here, to limit its cost. */
const MAX_COUNT = 100_000;

/** @returns a function that stops it */
export function sampleService(
  backbone: Backbone,
  service: string,
  consumes: boolean,
): () => void {
  const { metrics } = backbone;
  const ends = [metrics.sampleForReaders(() => sampleOutbox(backbone, service))];
  if (consumes) {
    const { queues } = backbone.settings;
    const retries = backbone.declarations
      .listDelays(service)
      .map((seconds) => queues.retry(service, seconds));
    const others = [...retries, queues.deadLetters(service), queues.parked];
    ends.push(
      sampleBacklog(backbone, queues.main(service)),
      metrics.sampleForReaders(() => sampleQueues(backbone, others)),
      metrics.sampleForReaders(() => sampleDeadLetters(backbone, service)),
    );
  }
  return () => {
    for (const end of ends) end();
  };
}

async function sampleOutbox(backbone: Backbone, service: string): Promise<void> {
  const { metrics, database, clock } = backbone;
  const [db, now] = [database(service), clock()];
  const [count, oldest] = await Promise.all([
    countWaiting(db, MAX_COUNT),
    oldestWaiting(db),
  ]);
  metrics.set("outbox.pending", count, { service });
  const age = oldest ? Math.max(0, now.getTime() - oldest.getTime()) / 1000 : 0;
  metrics.set("outbox.oldest.seconds", age, { service });
}

/**
 * The service's own queue is sampled all the time, for those who keep its history. The channel stays open, because
 * opening it costs more than the question.
 */
function sampleBacklog({ connection, metrics }: Backbone, queue: string): () => void {
  let open: Channel | undefined;
  let hasEnded = false;
  const close = (): void => void open?.close().catch(() => {});
  const end = metrics.sample(async () => {
    if (!connection.connected) return;
    open ??= (await connection.createChannel())
      .on("error", () => {})
      .once("close", () => {
        open = undefined;
      });
    if (hasEnded) return close();
    const { messageCount } = await open.checkQueue(queue);
    metrics.set("queue.messages", messageCount, { queue });
  });
  return () => {
    hasEnded = true;
    end();
    close();
  };
}

async function sampleQueues(
  { connection, metrics, heldMessages }: Backbone,
  queues: readonly string[],
): Promise<void> {
  if (!connection.connected) return;
  const held = await heldMessages();
  // A missing queue closes the channel. The next sample opens a new one.
  await onOwnChannel(connection, async (channel) => {
    for (const queue of queues) {
      const { messageCount } = await channel.checkQueue(queue);
      metrics.set("queue.messages", messageCount + (held.get(queue) ?? 0), { queue });
    }
  });
}

async function sampleDeadLetters(backbone: Backbone, consumer: string): Promise<void> {
  const letters = ownCollection(backbone.database(consumer), DEAD_LETTERS);
  const open = await letters.countDocuments({ status: "open", consumer });
  backbone.metrics.set("deadletters.open", open, { consumer });
}
