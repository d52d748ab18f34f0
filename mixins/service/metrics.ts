/** Metrics of every service: outbox, queues, dead letters, schedules. */

import type { Channel } from "amqplib";
import { withTemporaryChannel } from "../amqp/temporary-channel.ts";
import type { Backbone } from "../backbone.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { readSchedules } from "../jobs/stored-schedules.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { countWaiting, oldestWaiting } from "../outbox/waiting-rows.ts";

/** Counting stops here, to limit its cost. */
const MAX_COUNT = 100_000;
/** While a node is idle, only one of so many samples asks for a queue that was empty. */
const IDLE_SAMPLES = 6;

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
    const all = [
      queues.main(service),
      ...retries,
      queues.deadLetters(service),
      queues.parked,
    ];
    ends.push(
      sampleBacklog(backbone, queues.main(service)),
      metrics.sampleForReaders(() => sampleQueues(backbone, all)),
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
function sampleBacklog(
  { connection, metrics, activity }: Backbone,
  queue: string,
): () => void {
  let open: Channel | undefined;
  let hasEnded = false;
  let emptyAtStep: number | undefined;
  let samples = 0;
  const close = (): void => void open?.close().catch(() => {});
  const end = metrics.sample(async () => {
    if (!connection.connected) return;
    const { steps } = activity;
    if (++samples % IDLE_SAMPLES > 0 && steps === emptyAtStep) return;
    open ??= (await connection.createChannel())
      .on("error", () => {})
      .once("close", () => {
        open = undefined;
      });
    if (hasEnded) return close();
    const { messageCount } = await open.checkQueue(queue);
    emptyAtStep = messageCount === 0 ? steps : undefined;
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
  await withTemporaryChannel(connection, async (channel) => {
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

export async function sampleSchedules(
  { database, reports, metrics }: Backbone,
  service: string,
): Promise<void> {
  for (const one of await readSchedules(database(service), reports, { service })) {
    const { kind = "", expression, state, nextAt, lastRun } = one;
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
