/**
 * Finds out when a new ticket's notification, search document and AI result exist. The times are those of MongoDB's
 * commits (`wallTime` in the change stream).
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ChangeStreamInsertDocument, MongoClient } from "mongodb";
import { OUTBOX } from "#backbone/operations";
import { documentsName } from "../../../services/search/generation.ts";

const WANTED = ["notifications", "search", "ai"] as const;
type Effect = (typeof WANTED)[number];

/** Collections by service. */
const PLACES: Readonly<Record<string, string>> = {
  tickets: OUTBOX,
  notifications: "notifications",
  ai: "results",
  search: documentsName(1),
};

/**
 * The stream is read at intervals, because every write would wake a waiting stream and take processor time from the
 * node.
 */
const READ_EVERY_MS = 500;

/** Returns monotonic, fractional milliseconds since 1970. */
export const now = (): number => performance.timeOrigin + performance.now();

/** All times come from `now`. */
export interface Journey {
  readonly sentAt: number;
  readonly answeredAt: number;
  /** A journey is done when its last effect is committed. */
  doneAt?: number;
}

/** The fields that are read from the four kinds of documents. */
interface Seen {
  _id: string;
  eventType?: string;
  meta?: { aggregateId?: string };
  causeEventId?: string;
  channel?: string;
}

export class EffectsWatch {
  readonly #prefix: string;
  readonly #stream;
  readonly #reading: Promise<void>;
  #closing = false;
  /** The key is the ticket's id. */
  readonly #journeys = new Map<string, Journey>();
  /** Only the first effect of each kind counts, not a second AI task or notification. It may precede the POST's answer. */
  readonly #effects = new Map<string, Map<Effect, number>>();
  readonly #ticketOf = new Map<string, string>();
  #outstanding = 0;

  private constructor(client: MongoClient, prefix: string) {
    this.#prefix = prefix;
    // Documents are matched by their fields, because a condition on `ns` costs several times as much per oplog entry.
    const looks = [
      {
        "fullDocument.eventType": "ticket.created",
        "fullDocument.body": { $exists: true },
      },
      { "fullDocument.channel": "in_app" },
      { "fullDocument.inputHash": { $exists: true } },
      { "fullDocument.titleWords": { $exists: true } },
    ];
    const pipeline = [{ $match: { operationType: "insert", $or: looks } }];
    this.#stream = client.watch<Seen>(pipeline, { batchSize: 1_000, maxAwaitTimeMS: 1 });
    // A failed read shows as a timeout of the unfinished journeys, so the servers still stop in order.
    this.#reading = this.#read().catch(() => {});
  }

  static async open(client: MongoClient, prefix: string): Promise<EffectsWatch> {
    const watch = new EffectsWatch(client, prefix);
    // The stream is open once the server has answered.
    await new Promise((resolve) => watch.#stream.once("resumeTokenChanged", resolve));
    return watch;
  }

  async close(): Promise<void> {
    this.#closing = true;
    await this.#reading;
    await this.#stream.close();
  }

  /** Counts the answered tickets that still lack an effect. */
  get outstanding(): number {
    return this.#outstanding;
  }

  /** Records that a ticket's POST was just answered. The journey's `doneAt` is filled in later. */
  accepted(ticketId: string, sentAt: number): Journey {
    const journey = { sentAt, answeredAt: now() };
    this.#journeys.set(ticketId, journey);
    this.#outstanding++;
    this.#endIfDone(ticketId);
    return journey;
  }

  async #read(): Promise<void> {
    while (!this.#closing) {
      const change = await this.#stream.tryNext();
      if (!change) await delay(READ_EVERY_MS);
      else if (change.operationType === "insert") this.#onInsert(change);
    }
  }

  #onInsert({ ns, fullDocument: doc, wallTime }: ChangeStreamInsertDocument<Seen>): void {
    const service = ns.db.slice(this.#prefix.length + 1);
    if (ns.coll !== PLACES[service] || !wallTime) return;
    const at = wallTime.getTime();
    if (service === "tickets") {
      if (doc.eventType === "ticket.created")
        this.#ticketOf.set(doc._id, doc.meta?.aggregateId ?? "");
    } else if (service !== "notifications")
      this.#arrived(doc._id.split("/")[1] ?? "", service as Effect, at);
    else if (doc.channel === "in_app")
      this.#arrived(this.#ticketOf.get(doc.causeEventId ?? "") ?? "", service, at);
  }

  #arrived(ticketId: string, effect: Effect, at: number): void {
    if (!ticketId) return;
    const effects = this.#effects.get(ticketId) ?? new Map<Effect, number>();
    this.#effects.set(ticketId, effects);
    if (effects.has(effect)) return;
    effects.set(effect, at);
    this.#endIfDone(ticketId);
  }

  #endIfDone(ticketId: string): void {
    const journey = this.#journeys.get(ticketId);
    const effects = this.#effects.get(ticketId);
    if (!journey || effects?.size !== WANTED.length) return;
    journey.doneAt = Math.max(...effects.values());
    this.#outstanding--;
  }
}
