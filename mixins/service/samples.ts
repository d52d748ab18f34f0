/** Metrics of every service: outbox, queues, dead letters. */

import type { Channel } from "amqplib";
import type { Db } from "mongodb";
import { closeChannel } from "../amqp/close-channel.ts";
import type { Backbone } from "../backbone.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { countWaiting, oldestWaiting } from "../outbox/waiting-rows.ts";
import type { Metrics } from "../telemetry/metrics.ts";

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
    metrics.sampleForReaders(() => sampleOutbox(metrics, db, service, backbone.clock())),
  ];
  if (consumes) {
    const { queues } = backbone.settings;
    const retries = backbone.declarations
      .listDelays(service)
      .map((seconds) => queues.retry(service, seconds));
    const others = [...retries, queues.deadLetters(service), queues.parked];
    ends.push(
      sampleBacklog(backbone, queues.main(service)),
      metrics.sampleForReaders(() => sampleQueues(backbone, others)),
      metrics.sampleForReaders(() => sampleDeadLetters(metrics, db, service)),
    );
  }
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
  const channel = await connection.createChannel();
  // A missing queue closes the channel. The next sample opens a new one.
  channel.on("error", () => {});
  for (const queue of queues) {
    const { messageCount } = await channel.checkQueue(queue);
    metrics.set("queue.messages", messageCount + (held.get(queue) ?? 0), {
      queue,
    });
  }
  await closeChannel(channel);
}

async function sampleDeadLetters(
  metrics: Metrics,
  db: Db,
  consumer: string,
): Promise<void> {
  const open = await ownCollection(db, DEAD_LETTERS).countDocuments({
    status: "open",
    consumer,
  });
  metrics.set("deadletters.open", open, { consumer });
}
