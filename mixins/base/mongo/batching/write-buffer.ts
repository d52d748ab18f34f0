/**
 * Buffers a transaction's writes and sends them together, because each command costs the driver and MongoDB much more
 * than each document does.
 * The writes of `collection.later`, which return no result, are always buffered. An event handler's awaited insert is
 * usually buffered too ("deferred"), because its result is known in advance if it succeeds. If a deferred insert fails,
 * the handler runs again, with every insert sent immediately.
 */
import type { Collection, Db, Document } from "mongodb";
import { rethrowFromBackbone } from "../../util/errors/origin.ts";
import { isPlainCollection } from "../catalog.ts";
import { isCausedByFunction } from "../commit.ts";
import { isCopyable } from "../deep-copy.ts";
import { type DocumentIds, listInsertedIds, listMatchedIds } from "./batch.ts";
import type { CollectionWrites } from "./send-writes.ts";
import type { Write } from "./write.ts";

/** An insert of more documents than this is sent immediately, because it is large enough to be worth its own command. */
const MAX_DEFERRED_DOCUMENTS = 100;

/** Thrown to run an event handler again without buffering its inserts, so that each `await` gets the real result. */
export class DeferralFailed extends Error {
  constructor() {
    super("This run is given up, and repeated with immediate inserts.");
  }
}

/**
 * The databases whose inserts are always sent immediately. A database is added when a transaction's callback uses
 * `tx.session` or a moleculer-db adapter while an insert is buffered. Without this set, a callback that uses
 * `tx.session` would run twice on every call, and one that uses an adapter would run twice after a duplicate key.
 */
const immediateInsertDatabases = new WeakSet<Db>();

/**
 * Turns off the buffering of awaited inserts for a database. Use it for a service whose transaction callbacks use
 * `tx.session` after their inserts.
 */
export const disableDeferredInserts = (db: Db): void =>
  void immediateInsertDatabases.add(db);

/** Whether an awaited insert of these documents is of the kind that is buffered. */
const isDeferrable = (documents: readonly Document[]): boolean =>
  documents?.length > 0 &&
  documents.length <= MAX_DEFERRED_DOCUMENTS &&
  documents.every(
    (document) =>
      Object.isExtensible(document) && !Array.isArray(document) && isCopyable(document),
  );

export type SendWrites = (writes: readonly CollectionWrites[]) => Promise<void>;

export class WriteBuffer {
  mayDefer = true;
  /**
   * The buffered writes, grouped by collection. Grouping is safe, because only the order within a collection affects
   * the result.
   */
  readonly #byNamespace = new Map<string, CollectionWrites>();
  /** The database of the awaited inserts that are in the buffer. It is undefined if the buffer has no awaited inserts. */
  #deferredInsertDb: Db | undefined;
  /**
   * How many groups of writes with awaited inserts were taken from the buffer for sending, but have not been confirmed
   * by MongoDB.
   */
  #unconfirmedSends = 0;

  get isEmpty(): boolean {
    return this.#byNamespace.size === 0;
  }

  get hasDeferred(): boolean {
    return this.#deferredInsertDb !== undefined;
  }

  /**
   * Whether the transaction's callback was told that an insert has succeeded, although MongoDB has not accepted that
   * insert yet.
   */
  get isSpeculative(): boolean {
    return this.hasDeferred || this.#unconfirmedSends > 0;
  }

  has(namespace: string): boolean {
    return this.#byNamespace.has(namespace);
  }

  /** Whether the buffered writes may change a document with one of these ids. */
  mayChange(collection: Collection, ids: DocumentIds): boolean {
    const writes = this.#byNamespace.get(collection.namespace)?.writes ?? [];
    return (
      !ids ||
      writes.length > MAX_DEFERRED_DOCUMENTS ||
      writes.some(
        (write) =>
          listWrittenIds(collection, write)?.some((id) => ids.includes(id)) ?? true,
      )
    );
  }

  add(collection: Collection, write: Write): void {
    const group = this.#byNamespace.get(collection.namespace);
    if (group) group.writes.push(write);
    else this.#byNamespace.set(collection.namespace, { collection, writes: [write] });
  }

  /** Returns whether an awaited insert of these documents may be buffered. If so, the caller must add the documents. */
  admitDeferred({ db }: Collection, documents: readonly Document[]): boolean {
    if (!this.mayDefer || immediateInsertDatabases.has(db) || !isDeferrable(documents))
      return false;
    this.#deferredInsertDb = db;
    return true;
  }

  /**
   * Stops buffering awaited inserts. Call it before handing out the session, because commands on the raw session would
   * overtake buffered inserts. If such inserts are already in the buffer, later transactions on their database won't
   * buffer inserts either.
   * @returns the database of those inserts, or undefined if the buffer has none
   */
  stopDeferring(): Db | undefined {
    this.mayDefer = false;
    if (this.#deferredInsertDb) disableDeferredInserts(this.#deferredInsertDb);
    return this.#deferredInsertDb;
  }

  /** Empties the buffer, and returns a function that sends the removed writes. */
  take(send: SendWrites): () => Promise<void> {
    const writes = [...this.#byNamespace.values()];
    const { hasDeferred } = this;
    this.#byNamespace.clear();
    this.#deferredInsertDb = undefined;
    if (hasDeferred) this.#unconfirmedSends++;
    return () =>
      send(writes).then(
        () => {
          if (hasDeferred) this.#unconfirmedSends--;
        },
        (error: unknown) => {
          if (hasDeferred && isCausedByFunction(error)) throw new DeferralFailed();
          rethrowFromBackbone(error);
        },
      );
  }
}

export function listWrittenIds(
  collection: Collection,
  write: Write,
  assumePlain = false,
): DocumentIds {
  if (write.name === "insertOne") return listInsertedIds([write.document]);
  return isPlainCollection(collection, assumePlain) && !write.call?.options?.collation
    ? listMatchedIds(write.filter)
    : undefined;
}
