/**
 * Isolates the handlers that share a transaction, the members of a batch. A handler would see an earlier one's writes through
 * `tx`, but not by any other way, and MongoDB would report no conflict between them. So the batch is given up if a handler that
 * is not pure touches what an earlier one has written. A batch without such an overlap has the same effect as simultaneous
 * transactions without a conflict.
 */
import { isPlainObject } from "../../util/values/checkpoint.ts";
import { getField } from "../../util/values/part-of.ts";

/** The ids of the documents that an operation can touch. undefined: any of its collection. */
export type Ids = readonly string[] | undefined;

/** The batch is given up at this member, counted from 0. Nothing was committed, and nobody has failed. */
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

/** Which member was the first to write to a collection: in any way (`first`), to unknown ids (`unnamed`), and to each id. */
interface Writers {
  readonly first: number;
  unnamed: number;
  readonly byId: Map<string, number>;
}

interface Member {
  /** The handler uses nothing but `tx`, so it may read and change what earlier members have written. */
  readonly pure?: boolean;
  /**
   * A handler with `handleAll` has asked for batches, so it accepts that its action calls are repeated if another event fails.
   */
  readonly handleAll?: unknown;
}

const NOBODY = Number.POSITIVE_INFINITY;

export class Batch {
  readonly #written = new Map<string, Writers>();
  #member = -1;
  /** The first member that has used the session itself, and so may have written anything. */
  #unseen = NOBODY;
  #handler: Member | undefined;
  #hasOverlap = false;

  /** @param handler undefined: the backbone's own work */
  beginMember(handler: Member | undefined): void {
    this.#member++;
    this.#handler = handler;
    this.#hasOverlap = false;
  }

  /** @throws BatchEnded */
  endMember(): void {
    if (this.#hasOverlap && this.#handler && !this.#handler.pure)
      throw new BatchEnded(this.#member, this.#handler, "overlap");
  }

  /** A called action commits by itself, and must not do so again because another member fails. */
  refuseCall(): BatchEnded | undefined {
    return this.#handler?.handleAll
      ? undefined
      : new BatchEnded(this.#member, this.#handler, "call");
  }

  read(namespace: string, ids?: Ids): void {
    this.#meet(this.#unseen);
    const writers = this.#written.get(namespace);
    if (!writers) return;
    this.#meet(ids ? writers.unnamed : writers.first);
    for (const id of ids ?? []) this.#meet(writers.byId.get(id) ?? NOBODY);
  }

  readAnything(): void {
    this.#meet(this.#unseen);
    for (const { first } of this.#written.values()) this.#meet(first);
  }

  write(namespace: string, ids: Ids): void {
    this.read(namespace, ids);
    const member = this.#member;
    let writers = this.#written.get(namespace);
    if (!writers) {
      writers = { first: member, unnamed: NOBODY, byId: new Map() };
      this.#written.set(namespace, writers);
    }
    if (!ids) writers.unnamed = Math.min(writers.unnamed, member);
    for (const id of ids ?? []) if (!writers.byId.has(id)) writers.byId.set(id, member);
  }

  writeAnything(): void {
    this.readAnything();
    this.#unseen = Math.min(this.#unseen, this.#member);
  }

  #meet(writer: number): void {
    if (writer < this.#member) this.#hasOverlap = true;
  }
}

/** Equal ids have equal keys. undefined for other values, such as a Long, which can equal a number. */
export function toKey(id: unknown): string | undefined {
  if (typeof id === "string") return id;
  const isSimple = typeof id === "number" || getField(id, "_bsontype") === "ObjectId";
  return isSimple ? String(id) : undefined;
}

function toKeys(ids: readonly unknown[]): Ids {
  const keys = ids.map(toKey);
  return keys.includes(undefined) ? undefined : (keys as string[]);
}

export function listMatchedIds(filter: unknown): Ids {
  const id = getField(filter, "_id");
  const among = Object(id) === id && isPlainObject(id as object) && getField(id, "$in");
  return toKeys(Array.isArray(among) ? among : [id]);
}

/** Documents without an `_id` are left out, because no other handler can know the id that the driver will give them. */
export const listInsertedIds = (documents: readonly unknown[]): Ids =>
  toKeys(documents.map((one) => getField(one, "_id")).filter((id) => id !== undefined));
