/**
 * Simulates the services' stored data: inboxes, handler effects, failed attempts and dead letters. All services share
 * one inbox, so that colliding keys would be noticed.
 */
import { type DeadLetter, HEADER, mainQueueName } from "#backbone/operations";
import {
  type ArchiveDecision,
  decideArchiving,
} from "../../../mixins/dead-letters/archive-decision.ts";
import { buildDeadLetterId } from "../../../mixins/dead-letters/dead-letter.ts";
import type { IncomingDeadLetter } from "../../../mixins/dead-letters/incoming.ts";
import { nextStatus } from "../../../mixins/dead-letters/model.ts";
import { createRow, type EventKind } from "./events.ts";
import type { Parts } from "./parts.ts";
import type { SimStore } from "./store.ts";

export interface DeliveredEvent {
  eventId: string;
  kind: EventKind;
  /** The number of the retry cycle. It starts at 1, and each replay of the dead letter adds 1. */
  episode: number;
  attempts: number;
  firstFailedAt: string | undefined;
  /** The id of the dead letter, if this message is a replay of one. */
  deadLetter: string | undefined;
}

export type TransactionResult = "done" | "duplicate" | "failed";

export class SimServices {
  readonly inbox = new Set<string>();
  /** An entry `service/eventId` for each time that a handler has committed, in order. */
  readonly effects: string[] = [];
  /** The number of recorded failed attempts, by `service/eventId/episode`. An episode is a retry cycle. */
  readonly attempts = new Map<string, number>();
  readonly deadLetters = new Map<string, DeadLetter>();
  readonly #parts: Parts;
  readonly #store: SimStore;
  #replayCount = 0;

  constructor(parts: Parts, store: SimStore) {
    this.#parts = parts;
    this.#store = store;
  }

  /**
   * Handles a batch of events in one transaction, which commits their inbox entries, effects and published events
   * together.
   */
  transaction(service: string, events: readonly DeliveredEvent[]): TransactionResult {
    const keys = events.map(({ eventId }) => this.#parts.inboxKey(service, eventId));
    if (new Set(keys).size < keys.length || keys.some((key) => this.inbox.has(key)))
      return "duplicate";
    if (!this.#parts.inboxInTransaction) for (const key of keys) this.inbox.add(key);
    if (events.some((event) => this.#handlerFails(service, event))) return "failed";
    for (const key of keys) this.inbox.add(key);
    for (const event of events) this.#applyEffect(service, event);
    return "done";
  }

  #handlerFails(service: string, { kind, eventId, episode }: DeliveredEvent): boolean {
    if (kind === "poison" || kind === "signed") return episode === 1;
    return kind === "flaky" && this.getFailureCount(service, eventId, episode) < 2;
  }

  #applyEffect(service: string, { eventId, kind }: DeliveredEvent): void {
    this.effects.push(`${service}/${eventId}`);
    if (kind === "chain")
      this.#store.insert(createRow(`${eventId} by ${service}`, "fine"));
  }

  getFailureCount(service: string, eventId: string, episode: number): number {
    return this.attempts.get(`${service}/${eventId}/${episode}`) ?? 0;
  }

  recordFailure(service: string, { eventId, episode }: DeliveredEvent): number {
    const count = this.getFailureCount(service, eventId, episode) + 1;
    this.attempts.set(`${service}/${eventId}/${episode}`, count);
    return count;
  }

  isHandled(service: string, eventId: string): boolean {
    return this.inbox.has(this.#parts.inboxKey(service, eventId));
  }

  /**
   * Stores a message from a dead-letter queue as the real archiver's transaction would, and returns the kind of its
   * decision.
   */
  archive(
    service: string,
    { eventId, kind, episode, attempts, firstFailedAt, deadLetter }: DeliveredEvent,
  ): ArchiveDecision["kind"] {
    const id = deadLetter ?? buildDeadLetterId(service, eventId);
    const now = new Date(this.#store.now);
    const incoming: IncomingDeadLetter = {
      id,
      consumer: service,
      eventId,
      eventType: `thing.${kind}`,
      tenant: {},
      code: "BROKEN",
      message: "",
      attempts,
      episode,
      firstFailedAt: firstFailedAt ? new Date(firstFailedAt) : now,
      content: Buffer.alloc(0),
      properties: {},
    };
    const storedBody = { body: "", bodyEncoding: "utf8" as const, bytes: 0 };
    const decision = decideArchiving(
      this.deadLetters.get(id) ?? null,
      this.isHandled(service, eventId),
      incoming,
      storedBody,
      now,
    );
    if (decision.kind !== "drop") this.deadLetters.set(id, decision.document);
    return decision.kind;
  }

  /**
   * Replays a dead letter, as an operator would. One transaction changes its status and inserts the outbox row that
   * resends it.
   */
  replay(deadLetter: DeadLetter): void {
    const episode = deadLetter.episode + 1;
    this.deadLetters.set(deadLetter._id, {
      ...deadLetter,
      status: nextStatus(deadLetter.status, "replay"),
      episode,
      version: deadLetter.version + 1,
    });
    const target = {
      eventId: deadLetter.eventId as string,
      queue: mainQueueName(deadLetter.consumer),
      headers: { [HEADER.episode]: episode, [HEADER.deadLetter]: deadLetter._id },
    };
    const row = createRow(
      `replay ${this.#replayCount++}`,
      deadLetter.eventType.slice("thing.".length) as EventKind,
      target,
    );
    this.#store.insert(row);
  }

  /** Resolves dead letters whose event was handled, as the archiver does periodically. */
  resolveHandledDeadLetters(): void {
    for (const deadLetter of this.deadLetters.values()) {
      if (
        deadLetter.status !== "resolved" &&
        this.isHandled(deadLetter.consumer, deadLetter.eventId as string)
      )
        this.deadLetters.set(deadLetter._id, { ...deadLetter, status: "resolved" });
    }
  }
}
