/** Lists the RabbitMQ queues of all services, with the number of messages in each queue. */

import type { Backbone } from "../backbone.ts";
import { type QueueDepth, queueDepths } from "../base/amqp/queue-depths.ts";
import { buildQueueSpecs } from "../base/amqp/topology.ts";
import { readDatabases } from "../installation/databases.ts";

/**
 * Returns the queues of all consuming services, each with its number of messages and consumers.
 * @throws BrokerUnavailableError if RabbitMQ can't be reached
 */
export async function listQueues(backbone: Backbone): Promise<{ items: QueueDepth[] }> {
  const { connection, heldMessages, declarations, settings } = backbone;
  const consumers = await findConsumers(backbone);
  const names = consumers
    .flatMap((service) =>
      buildQueueSpecs(service, false, declarations.listDelays(service), settings.queues),
    )
    .map(({ name }) => name);
  if (names.length > 0) names.unshift(settings.queues.parked);
  return { items: await queueDepths(connection, names, heldMessages) };
}

/**
 * Returns the names of the services that consume events, according to their subscriptions in MongoDB. A service has no
 * stored subscriptions if an operator has removed it. Such a service counts
 * as a consumer if its dead letter queue exists.
 */
async function findConsumers(backbone: Backbone): Promise<string[]> {
  await backbone.record.refresh();
  const patternsByService = new Map(
    [...backbone.services(), ...backbone.record.subscribers].map((subscriber) => [
      subscriber.service,
      subscriber.consumes,
    ]),
  );
  const serviceNames = [...(await readDatabases(backbone)).keys()].sort();
  const unknownServices = serviceNames.filter(
    (service) => !patternsByService.has(service),
  );
  const depths = await queueDepths(
    backbone.connection,
    unknownServices.map(backbone.settings.queues.deadLetters),
  );
  const servicesWithQueue = unknownServices.filter(
    (_, index) => depths[index]?.messages !== null,
  );
  return serviceNames.filter(
    (service) =>
      servicesWithQueue.includes(service) ||
      (patternsByService.get(service) ?? []).length > 0,
  );
}
