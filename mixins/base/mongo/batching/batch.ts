/**
 * Detects overlaps between the event handlers that share one transaction (a batch). Each handler is a member of the
 * batch.
 *
 * A handler sees the uncommitted writes of earlier members through `tx`, but not through other reads, and MongoDB
 * reports no conflicts within a transaction. So the batch is rolled back if a handler touches a document that an
 * earlier member has written, unless the handler is marked `pure`. Without such an overlap, a batch has the same effect
 * as separate transactions.
 */
import { isPlainObject } from "../../util/values/checkpoint.ts";
import { getField } from "../../util/values/get-field.ts";

/**
 * The ids of the documents that an operation can touch. It is undefined if the operation can touch any document of its
 * collection.
 */
export type DocumentIds = readonly string[] | undefined;

/**
 * Thrown to roll back a batch of handlers, because one handler can't share the transaction. This does not count as a
 * failure of any handler. `member` is that handler's position in the batch, counted from 0.
 */
export class BatchEnded extends Error {
  readonly member: number;
  readonly reason: "overlap" | "call";
  readonly handler: unknown;
  constructor(member: number, handler: unknown, reason: BatchEnded["reason"]) {
    super("This run is given up, and repeated in a transaction of its own.");
    this.member = member;
    this.handler = handler;
    this.reason = reason;
  }
}

/**
 * Records which event handler of a batch was the first to write to one collection. Each value is a handler's position
 * in the batch. `firstOverall` covers all writes, `firstWithoutIds` the writes whose filter names no ids, and `byId`
 * the writes to each document.
 */
interface FirstWriters {
  readonly firstOverall: number;
  firstWithoutIds: number;
  readonly byId: Map<string, number>;
}

interface BatchHandlerOptions {
  /**
   * Whether the handler accesses data only through `tx`. It may then read and change what earlier handlers of the batch
   * have written.
   */
  readonly pure?: boolean;
  /**
   * Set if the handler takes several events at once. Such a handler may call actions inside a batch, because its author
   * accepts that the calls are repeated if another event fails.
   */
  readonly handleAll?: unknown;
}

const NO_MEMBER = Number.POSITIVE_INFINITY;

export class Batch {
  readonly #writersByNamespace = new Map<string, FirstWriters>();
  #memberIndex = -1;
  /** The position of the first handler that has used `tx.session` directly, and so may have written to any collection. */
  #firstSessionUser = NO_MEMBER;
  #handler: BatchHandlerOptions | undefined;
  #hasOverlap = false;

  /**
   * Call it before each handler of the batch runs.
   * @param handler undefined if the library itself does the work, without a handler
   */
  beginMember(handler: BatchHandlerOptions | undefined): void {
    this.#memberIndex++;
    this.#handler = handler;
    this.#hasOverlap = false;
  }

  /**
   * Call it after each event handler of the batch has run.
   * @throws BatchEnded if the handler has read or written what an earlier handler of the batch has written. That is
   * allowed only for a `pure` handler, which accesses data only through `tx`
   */
  endMember(): void {
    if (this.#hasOverlap && this.#handler && !this.#handler.pure)
      throw new BatchEnded(this.#memberIndex, this.#handler, "overlap");
  }

  /**
   * Returns the error that ends the batch if the current handler calls an action, or undefined if the call is allowed.
   * A called action commits separately, so it would take effect twice if the batch were retried because of another
   * handler.
   */
  refuseCall(): BatchEnded | undefined {
    return this.#handler?.handleAll
      ? undefined
      : new BatchEnded(this.#memberIndex, this.#handler, "call");
  }

  read(namespace: string, ids?: DocumentIds): void {
    this.#checkOverlap(this.#firstSessionUser);
    const writers = this.#writersByNamespace.get(namespace);
    if (!writers) return;
    this.#checkOverlap(ids ? writers.firstWithoutIds : writers.firstOverall);
    for (const id of ids ?? []) this.#checkOverlap(writers.byId.get(id) ?? NO_MEMBER);
  }

  readAnything(): void {
    this.#checkOverlap(this.#firstSessionUser);
    for (const { firstOverall: firstWriter } of this.#writersByNamespace.values())
      this.#checkOverlap(firstWriter);
  }

  write(namespace: string, ids: DocumentIds): void {
    this.read(namespace, ids);
    const member = this.#memberIndex;
    let writers = this.#writersByNamespace.get(namespace);
    if (!writers) {
      writers = { firstOverall: member, firstWithoutIds: NO_MEMBER, byId: new Map() };
      this.#writersByNamespace.set(namespace, writers);
    }
    if (!ids) writers.firstWithoutIds = Math.min(writers.firstWithoutIds, member);
    for (const id of ids ?? []) if (!writers.byId.has(id)) writers.byId.set(id, member);
  }

  writeAnything(): void {
    this.readAnything();
    this.#firstSessionUser = Math.min(this.#firstSessionUser, this.#memberIndex);
  }

  #checkOverlap(writer: number): void {
    if (writer < this.#memberIndex) this.#hasOverlap = true;
  }
}

/**
 * Converts a string, number or ObjectId to a string, so that equal ids have equal keys. Returns undefined for other
 * types, such as a Long, which MongoDB can treat as equal to a number.
 */
export function toIdKey(id: unknown): string | undefined {
  if (typeof id === "string") return id;
  const isSimple = typeof id === "number" || getField(id, "_bsontype") === "ObjectId";
  return isSimple ? String(id) : undefined;
}

function toIdKeys(ids: readonly unknown[]): DocumentIds {
  const keys = ids.map(toIdKey);
  return keys.includes(undefined) ? undefined : (keys as string[]);
}

/**
 * Returns the ids that a filter selects with `_id: x` or `_id: { $in: […] }`, or undefined if it may match any
 * document.
 */
export function listMatchedIds(filter: unknown): DocumentIds {
  const id = getField(filter, "_id");
  const inList = Object(id) === id && isPlainObject(id as object) && getField(id, "$in");
  return toIdKeys(Array.isArray(inList) ? inList : [id]);
}

/**
 * Returns the ids of the documents to insert. Documents without an `_id` are skipped, because no other handler can know
 * the id that the driver will generate.
 */
export const listInsertedIds = (documents: readonly unknown[]): DocumentIds =>
  toIdKeys(
    documents
      .map((document) => getField(document, "_id"))
      .filter((id) => id !== undefined),
  );
