/**
 * Recognises events that other teams publish and that none of our contracts declares. Such events must not become dead
 * letters.
 */
import type { UnknownTypeFilter } from "../base/amqp/envelope.ts";
import type { Registry } from "../base/contracts/registry.ts";
import { matches } from "./handler.ts";

/** The maximum length of an event type or version, which is AMQP's limit for a routing key. */
const MAX_NAME_LENGTH = 255;

/**
 * Returns a filter that accepts an event whose type no contract declares, if another team has published it and it
 * matches one of the service's wildcard bindings. Other teams add event types without notice, and those must not become
 * dead letters. If one of our own services has published the unknown type, that service is newer than this node. The
 * event is then rejected, and an operator replays it after the upgrade.
 */
export function createForeignEventFilter(
  service: string,
  registry: Registry,
): UnknownTypeFilter {
  const patterns = registry.contract(service)?.consumes ?? [];
  return ({ eventType, version }, { producer = "" }) =>
    eventType.length <= MAX_NAME_LENGTH &&
    version.length <= MAX_NAME_LENGTH &&
    !registry.contract(producer) &&
    !patterns.includes(eventType) &&
    patterns.some((pattern) => matches(pattern, eventType));
}
