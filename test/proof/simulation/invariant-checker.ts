/**
 * Records what happens in a simulation run, independently of the code under test, and checks the invariants of
 * docs/contributors/testing.md against that record.
 */

import { HEADER, mainQueueName } from "#backbone/operations";
import type { OutgoingMessage } from "../../../mixins/base/amqp/message.ts";
import { MAX_ATTEMPTS } from "../../../mixins/consumer/retry-policy.ts";
import type { OutboxRow } from "../../../mixins/outbox/row.ts";
import { isRow } from "./store.ts";
import type { World } from "./world.ts";

export class Violation extends Error {}

const increment = (counts: Map<string, number>, key: string): void =>
  void counts.set(key, (counts.get(key) ?? 0) + 1);

export class InvariantChecker {
  /** The number of messages that each queue has received, by `queue/eventId/episode`. An episode is a retry cycle. */
  readonly #arrivals = new Map<string, number>();
  /** The number of messages that were acked after being copied to a retry queue, by `service/eventId/episode`. */
  readonly #retries = new Map<string, number>();
  /** The number of times that a message was requeued while its handler was running, by `service/eventId/episode`. */
  readonly #overlaps = new Map<string, number>();
  /** The messages that the broker has routed and confirmed, as `routingKey/eventId/episode`. */
  readonly #confirmed = new Set<string>();

  recordArrival(queue: string, message: OutgoingMessage): void {
    increment(
      this.#arrivals,
      `${queue}/${message.options.messageId}/${readRetryCycle(message)}`,
    );
  }
  recordConfirm(message: OutgoingMessage): void {
    this.#confirmed.add(toMessageKey(message));
  }
  recordOverlap(service: string, eventId: string, episode: number): void {
    increment(this.#overlaps, `${service}/${eventId}/${episode}`);
  }
  recordRetry(service: string, eventId: string, episode: number): void {
    increment(this.#retries, `${service}/${eventId}/${episode}`);
  }

  /** Checks that a row is recorded as sent only after the broker has routed and confirmed it (invariant I4). */
  checkReceipt(row: OutboxRow): void {
    const key = `${row.target?.queue ?? row.eventType}/${row.eventId}/${row.target?.headers[HEADER.episode] ?? 1}`;
    if (!this.#confirmed.has(key))
      throw new Violation(
        `I4: ${row._id} has a receipt, and no broker has confirmed and routed it`,
      );
  }

  /** Checks that a resume token that is being saved has not passed any unpublished row (invariant I5). */
  checkSavedToken({ store }: World, token: number): void {
    for (const entry of store.oplog.slice(0, token + 1)) {
      const row = isRow(entry) ? store.outbox.get(entry._id) : undefined;
      if (row && store.isPending(row))
        throw new Violation(
          `I5: the saved token passes ${row._id}, which is not confirmed`,
        );
    }
  }

  /**
   * Checks that every event was delivered and has exactly one outcome, and that no effect is duplicated or without an
   * event. Call it after the faults have stopped and the system is idle.
   */
  checkFinalState(world: World): void {
    const { store, services, serviceNames } = world;
    const events = [...store.outbox.values()].filter(({ target }) => !target);
    const committedIds = new Set(events.map(({ eventId }) => eventId));
    for (const service of serviceNames)
      for (const { eventId } of events) this.#checkOutcome(world, service, eventId);
    for (const effect of services.effects) {
      const eventId = effect.slice(effect.indexOf("/") + 1);
      if (!committedIds.has(eventId))
        throw new Violation(`I3: effect ${effect} without a committed row`);
    }
    if (new Set(services.effects).size < services.effects.length)
      throw new Violation(`I2: doubled effect in ${services.effects.join(", ")}`);
    for (const [key, attemptCount] of services.attempts)
      this.#checkAttempts(key, attemptCount);
    for (const { _id, unroutable } of store.outbox.values())
      if (store.receipts.has(_id) && unroutable)
        throw new Violation(`I4: ${_id} has a receipt and is marked as returned`);
  }

  #checkOutcome({ services }: World, service: string, eventId: string): void {
    const key = `${service}/${eventId}`;
    if (!this.#arrivals.has(`${mainQueueName(service)}/${eventId}/1`))
      throw new Violation(`I1: ${key} was never delivered`);
    const isDone = services.effects.includes(key);
    const deadLetters = [...services.deadLetters.values()].filter(
      (deadLetter) => deadLetter.consumer === service && deadLetter.eventId === eventId,
    );
    const isDead = deadLetters.some(
      ({ status }) => status === "open" || status === "discarded",
    );
    if (isDone === isDead)
      throw new Violation(
        `I6: ${key} is ${isDone ? "done and a dead letter" : "neither done nor a dead letter"}`,
      );
  }

  /**
   * Checks that an event got at most `MAX_ATTEMPTS` attempts (invariant I7). Each duplicate of the message may add one
   * attempt, and so may each redelivery while a handler was still running.
   */
  #checkAttempts(key: string, attemptCount: number): void {
    const [service = "", eventId = "", episode = "1"] = key.split("/");
    const copies =
      (this.#arrivals.get(`${mainQueueName(service)}/${eventId}/${episode}`) ?? 0) -
      (this.#retries.get(key) ?? 0);
    const overlaps = this.#overlaps.get(key) ?? 0;
    if (attemptCount > MAX_ATTEMPTS + Math.max(0, copies - 1) + overlaps)
      throw new Violation(
        `I7: ${attemptCount} attempts for ${key} with ${copies} copies on the wire`,
      );
  }
}

const readRetryCycle = ({ options }: OutgoingMessage): number =>
  (options.headers?.[HEADER.episode] as number | undefined) ?? 1;
const toMessageKey = (message: OutgoingMessage): string =>
  `${message.routingKey}/${message.options.messageId}/${readRetryCycle(message)}`;
