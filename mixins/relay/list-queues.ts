/** The queues of the installation, with their depths. */
import { type QueueDepth, queueDepths } from "../amqp/queue-depths.ts";
import { queuesOf } from "../amqp/topology.ts";
import type { Backbone } from "../backbone.ts";
import { readDatabases } from "../installation/databases.ts";

/** @throws BrokerUnavailableError */
export async function listQueues(backbone: Backbone): Promise<{ items: QueueDepth[] }> {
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

/** `backbone.record` does not say what a retired service, or one on 1.0.0, consumes. It counts if it has a dead letter queue. */
async function consumersOf(backbone: Backbone): Promise<string[]> {
  await backbone.record.refresh();
  const known = new Map(
    [...backbone.services(), ...backbone.record.subscribers].map((one) => [
      one.service,
      one.consumes,
    ]),
  );
  const all = [...(await readDatabases(backbone)).keys()].sort();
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
