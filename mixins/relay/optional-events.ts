/** Decides when optional events stop waiting for a queue. They wait at first, because their consumer may be about to start. */
import type { Outcome } from "../amqp/publisher.ts";
import type { Subscriber } from "../amqp/topology.ts";
import type { Backbone } from "../backbone.ts";
import { matchesAny } from "../consumer/handler.ts";
import type { Logger } from "../contracts/tools.ts";
import type { OutboxRow } from "../outbox/row.ts";

const PATIENCE_MS = 3_600_000;

/**
 * Whether only services that this installation omits consume the event, so that no queue will ever be bound for it. An event for
 * a service that merely has not started yet must wait.
 */
function isOnlyForOmitted(
  { registry, record, services }: Backbone,
  eventType: string,
): boolean {
  const wants = ({ consumes }: Subscriber): boolean => matchesAny(consumes, eventType);
  return (
    registry.omitted.some(wants) && ![...services(), ...record.subscribers].some(wants)
  );
}

export class OptionalEvents {
  readonly #backbone: Backbone;
  readonly #logger: Logger;
  /** By event type: since when no queue is bound for it, in milliseconds. */
  readonly #since = new Map<string, number>();

  constructor(backbone: Backbone, logger: Logger) {
    this.#backbone = backbone;
    this.#logger = logger;
  }

  /** Whether the row counts as published although no queue is bound for it. */
  needsNoQueue(
    { eventType, target, optional, unroutable }: Omit<OutboxRow, "body" | "meta">,
    outcome: Outcome,
  ): boolean {
    const backbone = this.#backbone;
    if (!target && backbone.settings.relay.unrouted === "drop") return true;
    if (!target && outcome.kind === "unroutable" && isOnlyForOmitted(backbone, eventType))
      return true;
    return !!optional && this.#mayDrop(eventType, outcome, unroutable?.since);
  }

  /**
   * Notes the outcome of an optional event, and returns whether its type has been without a queue for long enough to drop it.
   * @param returnedAt when this event was first returned, which an earlier relay may have seen
   */
  #mayDrop(eventType: string, outcome: Outcome, returnedAt?: Date): boolean {
    if (outcome.kind !== "unroutable") {
      this.#since.delete(eventType);
      return false;
    }
    const now = this.#backbone.clock().getTime();
    const known = this.#since.get(eventType);
    if (known === undefined)
      this.#logger.info(
        `Relay: nobody consumes ${eventType}. After an hour without a consumer, such events count as published.`,
      );
    const since = Math.min(known ?? now, returnedAt?.getTime() ?? now);
    this.#since.set(eventType, since);
    return now - since >= PATIENCE_MS;
  }
}
