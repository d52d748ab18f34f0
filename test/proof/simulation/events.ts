/** The kinds of event in the simulation, and how the handlers react to each kind. */
import { type OutboxRow, SET_BY_SERVER } from "../../../mixins/outbox/row.ts";

/**
 * The kind of an event decides how its handler behaves:
 * - `fine` succeeds.
 * - `poison` always fails, until its dead letter is replayed.
 * - `flaky` fails twice, and then succeeds.
 * - `chain` succeeds, and publishes another event.
 * - `signed` fails like `poison`. It also has another RabbitMQ user's `user_id`, and a header that the broker rejects
 *   from us.
 */
export type EventKind = "fine" | "poison" | "flaky" | "chain" | "signed";

export function createRow(
  id: string,
  kind: EventKind,
  target?: OutboxRow["target"] & { eventId: string },
): OutboxRow {
  const eventId = target?.eventId ?? id;
  return {
    _id: id,
    eventId,
    eventType: `thing.${kind}`,
    version: "v1",
    timestamp: new Date(0),
    body: eventId,
    meta: {},
    arrived: SET_BY_SERVER,
    ...(target && { target: { queue: target.queue, headers: target.headers } }),
  };
}

export const parseEventKind = (eventType: string): EventKind =>
  eventType.slice("thing.".length) as EventKind;
