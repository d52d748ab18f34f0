/**
 * Decides when the relay stops retrying an event for which no queue is bound. Events with `optional: true` are retried
 * until their type has had no queue for an hour, because a consumer may be about to start.
 */

import type { Backbone } from "../backbone.ts";
import type { Outcome } from "../base/amqp/publisher.ts";
import type { Subscriber } from "../base/amqp/topology.ts";
import type { Logger } from "../base/contracts/tools.ts";
import { matchesAny } from "../consumer/handler.ts";
import type { OutboxRow } from "../outbox/row.ts";

const DROP_AFTER_MS = 3_600_000;

/**
 * Returns whether the event type is consumed only by services that this deployment leaves out, so that no queue will
 * ever be bound for it. Returns false if a consuming service has merely not started yet, because the event must wait
 * for that service.
 */
function isOnlyForOmittedServices(
  { registry, record, services }: Backbone,
  eventType: string,
): boolean {
  const isSubscribed = ({ consumes }: Subscriber): boolean =>
    matchesAny(consumes, eventType);
  return (
    registry.omitted.some(isSubscribed) &&
    ![...services(), ...record.subscribers].some(isSubscribed)
  );
}

export class OptionalEvents {
  readonly #backbone: Backbone;
  readonly #logger: Logger;
  /** For each event type, the time since which no queue has been bound for it, in milliseconds since 1970. */
  readonly #unroutableSince = new Map<string, number>();

  constructor(backbone: Backbone, logger: Logger) {
    this.#backbone = backbone;
    this.#logger = logger;
  }

  /** Returns whether the outbox row may count as published even if RabbitMQ has routed it to no queue. */
  needsNoQueue(
    { eventType, target, optional, unroutable }: Omit<OutboxRow, "body" | "meta">,
    outcome: Outcome,
  ): boolean {
    const backbone = this.#backbone;
    if (!target && backbone.settings.relay.unrouted === "drop") return true;
    if (
      !target &&
      outcome.kind === "unroutable" &&
      isOnlyForOmittedServices(backbone, eventType)
    )
      return true;
    return !!optional && this.#mayDrop(eventType, outcome, unroutable?.since);
  }

  /**
   * Records the result of publishing an optional event. Returns true if no queue has been bound for its type for an
   * hour, so that it can be dropped.
   * @param returnedAt when RabbitMQ first returned this event as unroutable, possibly to a previous relay
   */
  #mayDrop(eventType: string, outcome: Outcome, returnedAt?: Date): boolean {
    if (outcome.kind !== "unroutable") {
      this.#unroutableSince.delete(eventType);
      return false;
    }
    const now = this.#backbone.clock().getTime();
    const typeUnroutableSince = this.#unroutableSince.get(eventType);
    if (typeUnroutableSince === undefined)
      this.#logger.info(
        `Relay: nobody consumes ${eventType}. After an hour without a consumer, such events count as published.`,
      );
    const unroutableSince = Math.min(
      typeUnroutableSince ?? now,
      returnedAt?.getTime() ?? now,
    );
    this.#unroutableSince.set(eventType, unroutableSince);
    return now - unroutableSince >= DROP_AFTER_MS;
  }
}
