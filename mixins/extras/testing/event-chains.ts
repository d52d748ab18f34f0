/** Detects events that keep causing each other, which would otherwise run until the test's time-out. */
import type { SendableRow } from "../../base/amqp/message.ts";

const DEFAULT_MAX_LENGTH = 100;
const SHOWN_EVENTS = 6;

export class EventChains {
  readonly #maxLength: number;
  /** For each event's id, the length of the chain that ends with the event, and the chain's last event types. */
  readonly #chains = new Map<string | undefined, { length: number; types: string[] }>();

  constructor(maxLength = DEFAULT_MAX_LENGTH) {
    this.#maxLength = maxLength;
  }

  /** @throws Error if the event makes its chain too long */
  add({ eventId, eventType, meta }: SendableRow): void {
    const cause = this.#chains.get(meta.causationId);
    const length = (cause?.length ?? 0) + 1;
    const types = [...(cause?.types ?? []), eventType].slice(-SHOWN_EVENTS);
    if (length > this.#maxLength)
      throw new Error(
        `A chain of events has not ended after ${this.#maxLength} events: … → ${types.join(" → ")}. Remedy: end it in one of its handlers, or raise the option maxChainLength of isolate().`,
      );
    this.#chains.set(eventId, { length, types });
  }

  /** Call it when the services are idle. A chain that goes on only when time passes, such as a heartbeat, is no fault. */
  clear(): void {
    this.#chains.clear();
  }
}
