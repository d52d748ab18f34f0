/**
 * Collects the data for the flow diagram: which services publish and consume each event type, the state of each queue,
 * and the rates of the last minute.
 */

import type { Backbone } from "../backbone.ts";
import { isWildcard } from "../base/amqp/names.ts";
import { queueDepths } from "../base/amqp/queue-depths.ts";
import type { Subscriber } from "../base/amqp/topology.ts";
import { MAX_TIME_MS } from "../base/mongo/client.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { withTimedReads } from "../base/mongo/timed-reads.ts";
import type { Rate, TrafficMetric } from "../base/util/process/traffic.ts";
import { later } from "../base/util/time/clock.ts";
import { matchesAny } from "../consumer/handler.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { readDatabases } from "../installation/databases.ts";
import type { NodeReport } from "../installation/reports.ts";
import { UNROUTABLE_ROWS, WAITING_ROWS } from "../outbox/row.ts";
import { countPendingRows, findOldestPendingTime } from "../outbox/waiting-rows.ts";

export type Flow = Awaited<ReturnType<typeof readFlow>>;

/**
 * The flow diagram shows an event as waiting once it has been in an outbox, or unacknowledged on a node, for this long.
 */
const MIN_WAITING_MS = 2_000;

/** The count of an outbox's waiting events stops at this number, to keep the query cheap. */
const MAX_COUNT = 100_000;
/**
 * The filter for outbox rows that count as waiting. It leaves out optional events that RabbitMQ has returned because no
 * queue is bound for them, since nobody needs those.
 */
const NEEDED_WAITING_ROWS: typeof UNROUTABLE_ROWS = {
  ...WAITING_ROWS,
  $nor: [{ ...UNROUTABLE_ROWS, optional: true }],
};

export const sumRates = (rates: readonly Rate[]): number =>
  rates.reduce((total, { perMinute }) => total + perMinute, 0);
const sortUnique = (names: readonly string[]): string[] =>
  [...new Set(names)].filter(Boolean).sort();

/**
 * Returns the publishers, the event types and the queues, each with its current rates.
 * @throws BrokerUnavailableError if RabbitMQ can't be reached
 */
export async function readFlow(backbone: Backbone) {
  const { record, registry, settings } = backbone;
  const [databases, reports] = await Promise.all([
    readDatabases(backbone),
    backbone.reports.read(),
    record.refreshIfStale(),
    backbone.pauses.refresh(),
  ]);
  const rates = reports.flatMap(({ traffic = [] }) => traffic);
  const publishRates = rates.filter(({ figure }) => figure === "published");
  const consumers = record.subscribers
    .filter(({ consumes }) => consumes.length > 0)
    .sort((a, b) => a.service.localeCompare(b.service));
  // An application may have no contracts, so also include the types that have been published or that a service
  // subscribes to.
  const types = sortUnique([
    ...registry.contracts.flatMap(({ events }) => Object.keys(events)),
    ...publishRates.map(({ eventType }) => eventType),
    ...consumers.flatMap(({ consumes }) =>
      consumes.filter((pattern) => !isWildcard(pattern)),
    ),
  ]).filter(
    (type) => !registry.omitted.some(({ events }) => Object.hasOwn(events, type)),
  );
  const mayPublish = (service: string): boolean => {
    const events = registry.contract(service)?.events;
    return !events || Object.keys(events).length > 0;
  };
  return {
    exchange: settings.exchange,
    publishers: sortUnique([...databases.keys()].filter(mayPublish)).map((service) => ({
      service,
      perMinute: sumRates(publishRates.filter((rate) => rate.service === service)),
    })),
    events: types.map((eventType) => {
      const typeRates = publishRates.filter((rate) => rate.eventType === eventType);
      const owner = registry.event(eventType)?.owner ?? "";
      return {
        eventType,
        publishers: sortUnique([owner, ...typeRates.map(({ service }) => service)]),
        consumers: consumers.flatMap(({ service, consumes }) =>
          matchesAny(consumes, eventType) ? service : [],
        ),
        perMinute: sumRates(typeRates),
      };
    }),
    waitingInOutboxes: await countInOutboxes(backbone, new Set(databases.values())),
    queues: await readQueues(backbone, consumers, databases, reports),
  };
}

async function countInOutboxes(
  { client, clock }: Backbone,
  databases: ReadonlySet<string>,
): Promise<number> {
  const count = async (name: string): Promise<number> => {
    const db = withTimedReads(client.db(name));
    const oldest = await findOldestPendingTime(db, NEEDED_WAITING_ROWS);
    return oldest && later(oldest, MIN_WAITING_MS) < clock()
      ? countPendingRows(db, MAX_COUNT, NEEDED_WAITING_ROWS)
      : 0;
  };
  return (await Promise.all([...databases].map(count))).reduce((a, b) => a + b, 0);
}

async function readQueues(
  backbone: Backbone,
  consumers: readonly Subscriber[],
  databases: ReadonlyMap<string, string>,
  reports: readonly NodeReport[],
) {
  const rates = reports.flatMap(({ traffic = [] }) => traffic);
  const { client, connection, declarations, heldMessages, settings } = backbone;
  const { main, retry } = settings.queues;
  const listRetryQueues = (service: string): string[] =>
    sortUnique(declarations.listDelays(service).map((delay) => retry(service, delay)));
  const names = consumers.flatMap(({ service }) => [
    main(service),
    ...listRetryQueues(service),
  ]);
  const depths = await queueDepths(connection, names, heldMessages);
  const countMessages = (queues: string[]): number =>
    depths
      .filter(({ name }) => queues.includes(name))
      .reduce((total, { messages }) => total + (messages ?? 0), 0);
  const readQueue = async ({ service, consumes }: Subscriber) => {
    const sumTrafficMetric = (figure: TrafficMetric): number =>
      sumRates(
        rates.filter((rate) => rate.service === service && rate.figure === figure),
      );
    const name = main(service);
    const pause = backbone.pauses.find({ service });
    const consumerCount = depths.find((queue) => queue.name === name)?.consumers ?? 0;
    // Add the messages that nodes have prefetched, because RabbitMQ's queue depth leaves them out. If the queue has no
    // consumer and no operator has paused it, the nodes' reports are outdated: RabbitMQ has already requeued those
    // messages.
    const prefetchedCount = (pause || consumerCount > 0 ? reports : [])
      .flatMap(({ workers }) => workers)
      .filter((worker) => "consumer" in worker)
      .filter((worker) => pause || worker.holdsForMs >= MIN_WAITING_MS)
      .reduce(
        (total, worker) => total + (worker.consumer === service ? (worker.held ?? 0) : 0),
        0,
      );
    const db = client.db(databases.get(service) ?? settings.databaseOf(service));
    return {
      service,
      name,
      bindings: [...consumes],
      consumers: consumerCount,
      pause: pause
        ? {
            reason: pause.reason,
            pausedBy: pause.pausedBy,
            pausedAt: pause.pausedAt.toISOString(),
          }
        : null,
      waiting: countMessages([name]) + prefetchedCount,
      retrying: countMessages(listRetryQueues(service)),
      perMinute: sumTrafficMetric("handled"),
      failuresPerMinute: sumTrafficMetric("failed"),
      handlingMs:
        sumTrafficMetric("handled") > 0
          ? sumTrafficMetric("handlingMs") / sumTrafficMetric("handled")
          : null,
      deadLetters: await libraryCollection(db, DEAD_LETTERS).countDocuments(
        { consumer: service, status: "open" },
        { maxTimeMS: MAX_TIME_MS },
      ),
    };
  };
  return Promise.all(consumers.map(readQueue));
}
