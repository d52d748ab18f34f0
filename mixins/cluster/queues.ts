import { queuesOf } from "../amqp/topology.ts";
import type { Backbone } from "../backbone.ts";
import { allServices } from "../relay/outboxes.ts";
import { type QueueDepth, queueDepths } from "./queue-depths.ts";

/** @throws BrokerAwayError */
export async function allQueues(backbone: Backbone): Promise<{ items: QueueDepth[] }> {
  const { connection, heldMessages, declarations, settings } = backbone;
  const consumers = await consumersOf(backbone);
  const names = consumers
    .flatMap((service) =>
      queuesOf(service, false, declarations.listDelays(service), settings.queues),
    )
    .map(({ name }) => name);
  if (names.length > 0) names.unshift(settings.queues.parked);
  return { items: await queueDepths(connection, names, heldMessages) };
}

/** A service that this node does not know is a consumer if it has a queue for dead letters. */
async function consumersOf(backbone: Backbone): Promise<string[]> {
  const known = new Map(backbone.services().map((one) => [one.service, one.consumes]));
  const all = (await allServices(backbone)).sort();
  const others = all.filter((service) => !known.has(service));
  const depths = await queueDepths(
    backbone.connection,
    others.map(backbone.settings.queues.deadLetters),
  );
  const withQueue = others.filter((_, at) => depths[at]?.messages !== null);
  return all.filter(
    (service) => withQueue.includes(service) || (known.get(service) ?? []).length > 0,
  );
}
