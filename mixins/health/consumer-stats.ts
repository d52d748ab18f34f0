/**
 * Adds to each queue of the flow what the REPL's command `monitor` also shows: the handling times, the oldest open dead
 * letter, and the figures of each event type.
 */
import type { Backbone } from "../backbone.ts";
import { MAX_TIME_MS } from "../base/mongo/client.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import type { Rate } from "../base/util/process/traffic.ts";
import { estimatePercentile } from "../base/util/values/durations.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { readDatabases } from "../installation/databases.ts";
import { readFlow, sumRates } from "./flow.ts";

export type ConsumerStats = Awaited<ReturnType<typeof readConsumerStats>>;
export type HandlingStats = ReturnType<typeof summarize>;

/** The open dead letters of one event type. `_id` is that type, or an empty string for messages without a type. */
interface DeadLetterGroup {
  _id: string;
  count: number;
  oldestAt: Date;
}

/**
 * Returns the figures of each consuming service for all nodes together, read from the nodes' heartbeats.
 * @throws BrokerUnavailableError if RabbitMQ can't be reached
 */
export async function readConsumerStats(backbone: Backbone) {
  // Writes this node's heartbeat first, so that on a single node the figures include what has just happened.
  await backbone.reports.announce();
  const [{ queues, events, waitingInOutboxes }, reports, databases] = await Promise.all([
    readFlow(backbone),
    backbone.reports.read(),
    readDatabases(backbone),
  ]);
  const consumerRates = reports
    .flatMap(({ traffic = [] }) => traffic)
    .filter(({ figure }) => figure === "handled" || figure === "failed");
  const addStats = async (queue: (typeof queues)[number]) => {
    const { service } = queue;
    const database = databases.get(service) ?? backbone.settings.databaseOf(service);
    const groups = await groupOpenDeadLetters(backbone, database, service);
    const rates = consumerRates.filter((rate) => rate.service === service);
    const ratesByType = Map.groupBy(rates, ({ eventType }) => eventType);
    const groupsByType = Map.groupBy(groups, ({ _id }) => _id);
    const subscribedTypes = events.flatMap(({ eventType, consumers }) =>
      consumers.includes(service) ? eventType : [],
    );
    const types = new Set([
      ...subscribedTypes,
      ...ratesByType.keys(),
      ...groupsByType.keys(),
    ]);
    const eventTypes = [...types].sort().map((type) => ({
      eventType: type || null,
      ...summarize(ratesByType.get(type), groupsByType.get(type)),
    }));
    return { ...queue, ...summarize(rates, groups), eventTypes };
  };
  return { queues: await Promise.all(queues.map(addStats)), waitingInOutboxes };
}

function summarize(rates: readonly Rate[] = [], groups: readonly DeadLetterGroup[] = []) {
  const histograms = rates.map(({ durations = {} }) => durations);
  return {
    deadLetters: groups.reduce((total, { count }) => total + count, 0),
    oldestDeadLetterAt: groups[0]?.oldestAt.toISOString() ?? null,
    perMinute: sumRates(rates.filter(({ figure }) => figure === "handled")),
    failuresPerMinute: sumRates(rates.filter(({ figure }) => figure === "failed")),
    medianMs: estimatePercentile(histograms, 0.5),
    p95Ms: estimatePercentile(histograms, 0.95),
  };
}

/** Counts a service's open dead letters by event type. The type with the oldest dead letter comes first. */
const groupOpenDeadLetters = (
  { client }: Backbone,
  database: string,
  consumer: string,
): Promise<DeadLetterGroup[]> =>
  libraryCollection(client.db(database), DEAD_LETTERS)
    .aggregate<DeadLetterGroup>(
      [
        { $match: { status: "open", consumer } },
        {
          $group: {
            _id: { $ifNull: ["$eventType", ""] },
            count: { $sum: 1 },
            oldestAt: { $min: "$deadAt" },
          },
        },
        { $sort: { oldestAt: 1 } },
      ],
      { maxTimeMS: MAX_TIME_MS },
    )
    .toArray();
