/**
 * Collects the writes whose results nobody reads, because a command costs both sides much more than a document does. Awaited
 * inserts are deferred in the same way, because their result is known in advance. If that turns out wrong, the function runs
 * again without it.
 */
import type { Collection, Db, Document } from "mongodb";
import { affectsAllOperations, isDuplicateKey } from "../../util/errors/failure.ts";
import { rethrowFromBackbone } from "../../util/errors/origin.ts";
import { warnOnce } from "../../util/process/warnings.ts";
import { isOrdinary } from "../catalog.ts";
import { isTransientTransactionError } from "../commit.ts";
import { isCopyable } from "../snapshot.ts";
import { type Ids, listInsertedIds, listMatchedIds } from "./batch.ts";
import type { WritesOf } from "./send-writes.ts";
import type { Write } from "./write.ts";

/** An insert of more documents than this is not deferred, because it is large enough to be worth a command of its own. */
const MAX_DEFERRED = 100;

/**
 * The function must run again with immediate inserts, so that it sees what they do. With a `cause`, this run has failed, and
 * the next one only delivers the error to the right `await`.
 */
export class DeferralFailed extends Error {
  /** Set if a duplicate key is the reason. The next run may then commit, unless it loses rows. */
  duplicate?: Error;
  constructor(options?: { cause: unknown }) {
    super("This run is given up, and repeated with immediate inserts.", options);
  }
}

/**
 * Using `tx.session` after a deferred insert makes a function run again. Where that has happened, no inserts are deferred any
 * more, because the service's functions would run twice every time.
 */
const neverDeferring = new WeakSet<Db>();

/** The error is neither a conflict nor an outage, so it depends on what the function has done. */
export const isOfTheWork = (error: unknown): boolean =>
  !isTransientTransactionError(error) && !affectsAllOperations(error);

export type SendWrites = (writes: readonly WritesOf[]) => Promise<void>;

export class WriteBuffer {
  mayDefer = true;
  /** Only the order within a collection can matter. */
  readonly #byNamespace = new Map<string, WritesOf>();
  /** Set while deferred inserts wait to be sent. */
  #deferredTo: Db | undefined;
  /** The number of steps with deferred inserts that have been taken, and have not succeeded. */
  #unconfirmed = 0;

  get isEmpty(): boolean {
    return this.#byNamespace.size === 0;
  }

  get hasDeferred(): boolean {
    return this.#deferredTo !== undefined;
  }

  /** Inserts have been deferred, and MongoDB has not accepted them yet. */
  get isSpeculative(): boolean {
    return this.hasDeferred || this.#unconfirmed > 0;
  }

  has(namespace: string): boolean {
    return this.#byNamespace.has(namespace);
  }

  /** Whether the documents with these ids may be among those that the writes change. */
  mayChange(collection: Collection, ids: Ids): boolean {
    const writes = this.#byNamespace.get(collection.namespace)?.writes ?? [];
    return (
      !ids ||
      writes.length > MAX_DEFERRED ||
      writes.some(
        (write) =>
          listWrittenIds(collection, write)?.some((id) => ids.includes(id)) ?? true,
      )
    );
  }

  add(collection: Collection, write: Write): void {
    const known = this.#byNamespace.get(collection.namespace);
    if (known) known.writes.push(write);
    else this.#byNamespace.set(collection.namespace, { collection, writes: [write] });
  }

  /** @returns whether these awaited inserts may be added */
  admitDeferred({ db }: Collection, documents: readonly Document[]): boolean {
    const isPossible =
      this.mayDefer &&
      !neverDeferring.has(db) &&
      documents?.length > 0 &&
      documents.length <= MAX_DEFERRED &&
      documents.every(
        (one) => Object.isExtensible(one) && !Array.isArray(one) && isCopyable(one),
      );
    if (!isPossible) return false;
    this.#deferredTo = db;
    return true;
  }

  /** Call it before `tx.session` is used, which can't wait for deferred inserts. @returns false if some are waiting already */
  stopDeferring(): boolean {
    this.mayDefer = false;
    if (!this.#deferredTo) return true;
    neverDeferring.add(this.#deferredTo);
    warnOnce(
      "BACKBONE_FUNCTION_REPEATED",
      `The function of a transaction on ${this.#deferredTo.databaseName} runs again, because it uses tx.session after an insert; remedy: take tx.session before the first insert, or pass { retry: false } to this.transaction.`,
    );
    return false;
  }

  /** Empties it. @returns the step that sends the writes */
  take(send: SendWrites): () => Promise<void> {
    const writes = [...this.#byNamespace.values()];
    const { hasDeferred } = this;
    this.#byNamespace.clear();
    this.#deferredTo = undefined;
    if (hasDeferred) this.#unconfirmed++;
    return () =>
      send(writes).then(
        () => {
          if (hasDeferred) this.#unconfirmed--;
        },
        (error: unknown) => {
          // A duplicate key may be a lost race. The next run can then find the other document, and so may commit.
          if (hasDeferred && isOfTheWork(error))
            throw isDuplicateKey(error)
              ? Object.assign(new DeferralFailed(), { duplicate: error })
              : new DeferralFailed({ cause: error });
          rethrowFromBackbone(error);
        },
      );
  }
}

export function listWrittenIds(
  collection: Collection,
  write: Write,
  ifUnknown = false,
): Ids {
  if (write.name === "insertOne") return listInsertedIds([write.document]);
  return isOrdinary(collection, ifUnknown) ? listMatchedIds(write.filter) : undefined;
}
