/** Samples the metrics that every service has, for its outbox, queues, dead letters and recurring jobs. */

import type { Channel } from "amqplib";
import type { Backbone } from "../backbone.ts";
import { withTemporaryChannel } from "../base/amqp/temporary-channel.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { readSchedules } from "../jobs/stored-schedules.ts";
import { countPendingRows, findOldestPendingTime } from "../outbox/waiting-rows.ts";

/** The count of pending outbox rows stops at this number, to limit the cost of the query. */
const MAX_COUNT = 100_000;
/**
 * While the node is idle and the service's queue was last seen empty, only every sixth metrics sample asks RabbitMQ for
 * the queue's length.
 */
const IDLE_SAMPLE_RATIO = 6;

/**
 * Starts sampling a service's metrics.
 * @returns a function that stops the sampling
 */
export function startServiceMetrics(
  backbone: Backbone,
  service: string,
  hasConsumer: boolean,
): () => void {
  const { metrics } = backbone;
  const stopFunctions = [metrics.sampleForReaders(() => sampleOutbox(backbone, service))];
  if (hasConsumer) {
    const { queues } = backbone.settings;
    const retryQueues = backbone.declarations
      .listDelays(service)
      .map((seconds) => queues.retry(service, seconds));
    const queueNames = [
      queues.main(service),
      ...retryQueues,
      queues.deadLetters(service),
      queues.parked,
    ];
    stopFunctions.push(
      sampleBacklog(backbone, queues.main(service)),
      metrics.sampleForReaders(() => sampleQueues(backbone, queueNames)),
      metrics.sampleForReaders(() => sampleDeadLetters(backbone, service)),
    );
  }
  return () => {
    for (const stop of stopFunctions) stop();
  };
}

async function sampleOutbox(backbone: Backbone, service: string): Promise<void> {
  const { metrics, database, clock } = backbone;
  const [db, now] = [database(service), clock()];
  const [count, oldestPendingAt] = await Promise.all([
    countPendingRows(db, MAX_COUNT),
    findOldestPendingTime(db),
  ]);
  metrics.set("outbox.pending", count, { service });
  const age = oldestPendingAt
    ? Math.max(0, now.getTime() - oldestPendingAt.getTime()) / 1000
    : 0;
  metrics.set("outbox.oldest.seconds", age, { service });
}

/**
 * Samples the length of the service's main queue continuously, and not only when metrics are read, so that its history
 * can be recorded. The channel stays open between samples, because opening it costs more than the query.
 */
function sampleBacklog(
  { connection, metrics, activity }: Backbone,
  queue: string,
): () => void {
  let channel: Channel | undefined;
  let isStopped = false;
  let activityWhenEmpty: number | undefined;
  let sampleCount = 0;
  const close = (): void => void channel?.close().catch(() => {});
  const stop = metrics.sample(async () => {
    if (!connection.connected) return;
    const { steps: activityCount } = activity;
    if (++sampleCount % IDLE_SAMPLE_RATIO > 0 && activityCount === activityWhenEmpty)
      return;
    channel ??= (await connection.createChannel())
      .on("error", () => {})
      .once("close", () => {
        channel = undefined;
      });
    if (isStopped) return close();
    const { messageCount } = await channel.checkQueue(queue);
    activityWhenEmpty = messageCount === 0 ? activityCount : undefined;
    metrics.set("queue.messages", messageCount, { queue });
  });
  return () => {
    isStopped = true;
    stop();
    close();
  };
}

async function sampleQueues(
  { connection, metrics, heldMessages }: Backbone,
  queues: readonly string[],
): Promise<void> {
  if (!connection.connected) return;
  const heldCounts = await heldMessages();
  // A temporary channel is used, because RabbitMQ closes the channel if a queue is missing. The next sample opens a new
  // channel.
  await withTemporaryChannel(connection, async (channel) => {
    for (const queue of queues) {
      const { messageCount } = await channel.checkQueue(queue);
      metrics.set("queue.messages", messageCount + (heldCounts.get(queue) ?? 0), {
        queue,
      });
    }
  });
}

async function sampleDeadLetters(backbone: Backbone, consumer: string): Promise<void> {
  const deadLetters = libraryCollection(backbone.database(consumer), DEAD_LETTERS);
  const openCount = await deadLetters.countDocuments({ status: "open", consumer });
  backbone.metrics.set("deadletters.open", openCount, { consumer });
}

export async function sampleSchedules(
  { database, reports, metrics }: Backbone,
  service: string,
): Promise<void> {
  for (const schedule of await readSchedules(database(service), reports, { service })) {
    const { kind = "", expression, state, nextAt, lastRun } = schedule;
    if (state === "removed") continue;
    const labels = { service, kind };
    metrics.set("schedule.next.timestamp.seconds", Number(nextAt) / 1000, {
      ...labels,
      expression,
    });
    if (!lastRun) continue;
    metrics.set(
      "schedule.last.timestamp.seconds",
      Number(lastRun.endedAt) / 1000,
      labels,
    );
    metrics.set("schedule.last.failed", Number(lastRun.result === "failed"), labels);
  }
}
