/**
 * The writes of a transaction whose results nobody reads. They are sent together: before the commit, or before another
 * operation on one of their collections. A command costs both sides much more than a document does.
 */
import type { ClientSession, Collection, MongoClient } from "mongodb";
import { sendWrites, type Write, type WritesOf } from "./send-writes.ts";

const ofSession = new WeakMap<object, CollectedWrites>();

/** Those of the session's running transaction, if it is one of ours. */
export const collectedOf = (session: unknown): CollectedWrites | undefined =>
  ofSession.get(session as object);

/** For one attempt of a transaction. */
export class CollectedWrites {
  readonly #client: MongoClient;
  readonly #session: ClientSession;
  /** By namespace. Only the order within a collection can matter. */
  readonly #waiting = new Map<string, WritesOf>();
  /** It stays after a failure, so that a transaction can't commit because somebody has caught the error. */
  #sending: Promise<void> | undefined;
  #hasEnded = false;
  #isBlind = true;

  constructor(client: MongoClient, session: ClientSession) {
    this.#client = client;
    this.#session = session;
    ofSession.set(session, this);
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** The write must not be changed afterwards. */
  add(collection: Collection, write: Write): void {
    const { namespace } = collection;
    const known = this.#waiting.get(namespace);
    if (known) known.writes.push(write);
    else this.#waiting.set(namespace, { collection, writes: [write] });
  }

  /** Says that the session is or may be used for more than these writes. */
  noteUse(): void {
    this.#isBlind = false;
  }

  /** Hands the writes over to be committed elsewhere, if they are the whole transaction. */
  takeIfBlind(): WritesOf[] | undefined {
    return this.#isBlind && this.#waiting.size > 0 ? this.#take() : undefined;
  }

  /** Whether an operation must wait for `send`. Without a namespace, it may use any collection. */
  holdsUp(namespace?: string): boolean {
    if (this.#sending) return true;
    return namespace === undefined
      ? this.#waiting.size > 0
      : this.#waiting.has(namespace);
  }

  /** @throws the error of the first write that has failed, at every call from then on */
  async send(): Promise<void> {
    while (!this.#hasEnded && this.holdsUp()) {
      this.#sending ??= this.#sendWaiting();
      await this.#sending;
    }
    // An operation that has waited would run outside of the transaction.
    if (this.#hasEnded) throw new Error("The transaction has ended.");
  }

  /** Drops what was not sent. @throws the error of a write that has failed */
  async end(): Promise<void> {
    this.#hasEnded = true;
    this.#waiting.clear();
    ofSession.delete(this.#session);
    await this.#sending;
  }

  async #sendWaiting(): Promise<void> {
    this.noteUse();
    await sendWrites(this.#client, this.#session, this.#take());
    this.#sending = undefined;
  }

  #take(): WritesOf[] {
    const all = [...this.#waiting.values()];
    this.#waiting.clear();
    return all;
  }
}
