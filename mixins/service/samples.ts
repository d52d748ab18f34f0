/** Metrics of every service: outbox, queues, dead letters. */

import type { Db } from "mongodb";
import { deadLetterQueueOf, PARKED_QUEUE, queueOf, retryQueueOf } from "../amqp/names.ts";
import type { Backbone } from "../backbone.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import type { Metrics } from "../metrics/metrics.ts";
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
  const db = backbone.database(service);
  const ends = [
    metrics.sample(() => sampleOutbox(metrics, db, service, backbone.clock())),
  ];
  if (consumes)
    ends.push(
      metrics.sample(() => sampleQueues(backbone, service)),
      metrics.sample(() => sampleDeadLetters(metrics, db, service)),
    );
  return () => {
    for (const end of ends) end();
  };
}

async function sampleOutbox(
  metrics: Metrics,
  db: Db,
  service: string,
  now: Date,
): Promise<void> {
  const [count, oldest] = await Promise.all([
    countWaiting(db, MAX_COUNT),
    oldestWaiting(db),
  ]);
  metrics.set("outbox.pending", count, { service });
  const age = oldest ? Math.max(0, now.getTime() - oldest.getTime()) / 1000 : 0;
  metrics.set("outbox.oldest.seconds", age, { service });
}

async function sampleQueues(
  { connection, metrics, settings, heldMessages }: Backbone,
  service: string,
): Promise<void> {
  const retries = settings.retryDelaysSeconds.map((seconds) =>
    retryQueueOf(service, seconds),
  );
  const queues = [queueOf(service), ...retries, deadLetterQueueOf(service), PARKED_QUEUE];
  if (!connection.connected) return;
  const held = await heldMessages();
  const channel = await connection.createChannel();
  // A missing queue closes the channel. The next sample opens a new one.
  channel.on("error", () => {});
  for (const queue of queues) {
    const { messageCount } = await channel.checkQueue(queue);
    metrics.set("queue.messages", messageCount + (held.get(queue) ?? 0), {
      queue,
    });
  }
  await channel.close();
}

async function sampleDeadLetters(
  metrics: Metrics,
  db: Db,
  consumer: string,
): Promise<void> {
  const open = await db.collection(DEAD_LETTERS).countDocuments({ status: "open" });
  metrics.set("deadletters.open", open, { consumer });
}
