/** Who publishes which events and who gets them, by the installation's record, with the figures of the last minute. */

import { isWildcard } from "../amqp/names.ts";
import { queueDepths } from "../amqp/queue-depths.ts";
import type { Subscriber } from "../amqp/topology.ts";
import type { Backbone } from "../backbone.ts";
import { matchesAny } from "../consumer/handler.ts";
import { DEAD_LETTERS } from "../dead-letters/dead-letter.ts";
import { readDatabases } from "../installation/databases.ts";
import type { NodeReport } from "../installation/reports.ts";
import { MAX_TIME_MS } from "../mongo/client.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTimedReads } from "../mongo/timed-reads.ts";
import { LEFT_TO_SWEEP, RETURNED } from "../outbox/row.ts";
import { countWaiting, oldestWaiting } from "../outbox/waiting-rows.ts";
import type { Figure, Rate } from "../util/process/traffic.ts";
import { later } from "../util/time/clock.ts";

export type Flow = Awaited<ReturnType<typeof readFlow>>;

/** An event that a node or an outbox has held for this many milliseconds counts as waiting. */
const WAITING_FROM_MS = 2_000;

/** Counting an outbox stops here, to limit its cost. */
const MAX_COUNT = 100_000;
/** Nobody waits for an optional event that has no queue. */
const WANTED: typeof RETURNED = {
  ...LEFT_TO_SWEEP,
  $nor: [{ ...RETURNED, optional: true }],
};

const sum = (rates: readonly Rate[]): number =>
  rates.reduce((all, { perMinute }) => all + perMinute, 0);
const toSorted = (names: readonly string[]): string[] =>
  [...new Set(names)].filter(Boolean).sort();

/** @throws BrokerUnavailableError */
export async function readFlow(backbone: Backbone) {
  const { record, registry, settings } = backbone;
  const [databases, reports] = await Promise.all([
    readDatabases(backbone),
    backbone.reports.read(),
    record.refreshIfStale(),
    backbone.pauses.refresh(),
  ]);
  const rates = reports.flatMap(({ traffic = [] }) => traffic);
  const published = rates.filter(({ figure }) => figure === "published");
  const consumers = record.subscribers
    .filter(({ consumes }) => consumes.length > 0)
    .sort((a, b) => a.service.localeCompare(b.service));
  // Without contracts, a type is known once it has been published or a queue is bound for it.
  const types = toSorted([
    ...registry.contracts.flatMap(({ events }) => Object.keys(events)),
    ...published.map(({ eventType }) => eventType),
    ...consumers.flatMap(({ consumes }) => consumes.filter((one) => !isWildcard(one))),
  ]).filter(
    (type) => !registry.omitted.some(({ events }) => Object.hasOwn(events, type)),
  );
  const mayPublish = (service: string): boolean => {
    const events = registry.contract(service)?.events;
    return !events || Object.keys(events).length > 0;
  };
  return {
    exchange: settings.exchange,
    publishers: toSorted([...databases.keys()].filter(mayPublish)).map((service) => ({
      service,
      perMinute: sum(published.filter((rate) => rate.service === service)),
    })),
    events: types.map((eventType) => {
      const own = published.filter((rate) => rate.eventType === eventType);
      const owner = registry.event(eventType)?.owner ?? "";
      return {
        eventType,
        publishers: toSorted([owner, ...own.map(({ service }) => service)]),
        consumers: consumers.flatMap(({ service, consumes }) =>
          matchesAny(consumes, eventType) ? service : [],
        ),
        perMinute: sum(own),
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
    const oldest = await oldestWaiting(db, WANTED);
    return oldest && later(oldest, WAITING_FROM_MS) < clock()
      ? countWaiting(db, MAX_COUNT, WANTED)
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
    toSorted(declarations.listDelays(service).map((delay) => retry(service, delay)));
  const names = consumers.flatMap(({ service }) => [
    main(service),
    ...listRetryQueues(service),
  ]);
  const depths = await queueDepths(connection, names, heldMessages);
  const countMessages = (queues: string[]): number =>
    depths
      .filter(({ name }) => queues.includes(name))
      .reduce((all, { messages }) => all + (messages ?? 0), 0);
  const read = async ({ service, consumes }: Subscriber) => {
    const rate = (figure: Figure): number =>
      sum(rates.filter((one) => one.service === service && one.figure === figure));
    const name = main(service);
    const pause = backbone.pauses.find({ service });
    const subscribed = depths.find((queue) => queue.name === name)?.consumers ?? 0;
    // RabbitMQ does not count what nodes have prefetched. Without a consumer, those events are back in the queue.
    const held = (pause || subscribed > 0 ? reports : [])
      .flatMap(({ workers }) => workers)
      .filter((one) => "consumer" in one)
      .filter((one) => pause || one.holdsForMs >= WAITING_FROM_MS)
      .reduce((all, one) => all + (one.consumer === service ? (one.held ?? 0) : 0), 0);
    const db = client.db(databases.get(service) ?? settings.databaseOf(service));
    return {
      service,
      name,
      bindings: [...consumes],
      consumers: subscribed,
      pause: pause
        ? {
            reason: pause.reason,
            pausedBy: pause.pausedBy,
            pausedAt: pause.pausedAt.toISOString(),
          }
        : null,
      waiting: countMessages([name]) + held,
      retrying: countMessages(listRetryQueues(service)),
      perMinute: rate("handled"),
      failuresPerMinute: rate("failed"),
      handlingMs: rate("handled") > 0 ? rate("handlingMs") / rate("handled") : null,
      deadLetters: await ownCollection(db, DEAD_LETTERS).countDocuments(
        { consumer: service, status: "open" },
        { maxTimeMS: MAX_TIME_MS },
      ),
    };
  };
  return Promise.all(consumers.map(read));
}
