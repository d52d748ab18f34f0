/**
 * Checks the names in the option `ordered`. All nodes have the same list, so an unknown name may belong to a service
 * that starts later on another node.
 */
import type { ServiceBroker } from "moleculer";
import type { Subscriber } from "../base/amqp/topology.ts";
import { SetupError } from "../base/util/errors/setup-error.ts";
import { computeEditDistance } from "../base/util/values/edit-distance.ts";

const listConsumers = (subscribers: readonly Subscriber[]): string[] =>
  subscribers.flatMap(({ service, consumes }) => (consumes.length > 0 ? service : []));

function findUnknownNames({ backbone }: ServiceBroker): string[] {
  const { settings, record, services, hasQueues } = backbone;
  const knownNames = listConsumers([...services(), ...record.subscribers]);
  return hasQueues ? settings.ordered.filter((name) => !knownNames.includes(name)) : [];
}

/** Whether `name` is the name of `consumer` with a typing error, in other case, or with a version such as `v2.`. */
function isNearMatch(name: string, consumer: string): boolean {
  const maxTypos = consumer.length < 8 ? 1 : 2;
  const bareName = name.replace(/^[^.]*\./, "").toLowerCase();
  return computeEditDistance(bareName, consumer.toLowerCase(), maxTypos) <= maxTypos;
}

/** @throws SetupError if an unknown name is almost that of a consumer on this node that the list lacks */
export function rejectMisspeltOrderedServices(broker: ServiceBroker): void {
  const { settings, services } = broker.backbone;
  for (const name of findUnknownNames(broker)) {
    const consumer = listConsumers(services()).find(
      (candidate) =>
        !settings.ordered.includes(candidate) && isNearMatch(name, candidate),
    );
    if (consumer)
      throw new SetupError(
        `The option ordered names ${name}, but this node's consumer is called ${consumer}`,
        `write ${consumer}. If ${name} is another service, start a node with that service first`,
      );
  }
}

export function warnOfUnknownOrderedServices(broker: ServiceBroker): void {
  for (const name of findUnknownNames(broker))
    broker
      .getLogger("EVENTS")
      .warn(
        `The option ordered names ${name}, but no consumer of that name has started yet; remedy: start it, or take it off the list.`,
      );
}
