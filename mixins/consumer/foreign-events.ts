/** Decides which events without a contract come from another team, and so must not become dead letters. */
import type { TakesUnknown } from "../amqp/envelope.ts";
import type { Registry } from "../contracts/registry.ts";
import { matches } from "./handler.ts";

/** The limit of a routing key. */
const MAX_NAME = 255;

/**
 * Other teams add event types without telling anybody, and a wildcard binding receives them. An unknown type from one
 * of our own services comes from a newer release instead: it becomes a dead letter, which is replayed after the upgrade.
 */
export function foreignEventsOf(service: string, registry: Registry): TakesUnknown {
  const patterns = registry.contract(service)?.consumes ?? [];
  return ({ eventType, version }, { producer = "" }) =>
    eventType.length <= MAX_NAME &&
    version.length <= MAX_NAME &&
    !registry.contract(producer) &&
    !patterns.includes(eventType) &&
    patterns.some((pattern) => matches(pattern, eventType));
}
