/** The simulation's event kinds, and how handlers react to each. */
import { ON_ARRIVAL, type OutboxRow } from "../../mixins/outbox/row.ts";

/**
 * `fine`: handled. `poison`: fails for ever, until its dead letter is replayed. `flaky`: fails twice. `chain`: its
 * handler publishes an event of its own. `signed`: like `poison`, and it arrives with another login's `user_id` and a header
 * that the broker does not accept from us.
 */
export type Kind = "fine" | "poison" | "flaky" | "chain" | "signed";

export function rowOf(
  id: string,
  kind: Kind,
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
    arrived: ON_ARRIVAL,
    ...(target && { target: { queue: target.queue, headers: target.headers } }),
  };
}

export const kindOf = (eventType: string): Kind =>
  eventType.slice("thing.".length) as Kind;
