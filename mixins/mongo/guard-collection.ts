/**
 * The driver's collection as services get it. Filters keep their conditions, and an operation with a transaction's
 * session goes through its queue. This is done here, because programs also pass `tx.session` themselves.
 */

import type { AbstractCursor, Collection, Document } from "mongodb";
import { rethrowFromBackbone } from "../util/errors/origin.ts";
import { getField } from "../util/values/part-of.ts";
import { rejectPromises } from "../util/values/promises.ts";
import {
  type Batch,
  type Ids,
  listInsertedIds,
  listMatchedIds,
} from "./batching/batch.ts";
import { isOrdinary } from "./catalog.ts";
import {
  keepBulkFilters,
  keepConditions,
  keepFilters,
  keepMatches,
  keepPulls,
} from "./filters.ts";
import type { Run } from "./run.ts";
import { findBatch, findRun } from "./scope.ts";

/** This key in an operation's options names the `Run` that makes it. The session can't, because several runs may share it. */
export const RUN = Symbol("run");

type Prepare = (argument: unknown, collection: string) => unknown;
type Namespaces = readonly string[] | "all";
type Method = (...args: unknown[]) => unknown;

const identity: Prepare = (argument) => argument;
const BY_FILTER = [keepConditions, identity];
const UPDATE = [keepConditions, keepPulls, keepFilters];
const REPLACE = [keepConditions, identity, identity];

/** The arguments of each method. The last one is its options. */
export const METHODS: Record<string, readonly Prepare[]> = {
  aggregate: [keepMatches, identity],
  bulkWrite: [keepBulkFilters, identity],
  count: BY_FILTER,
  countDocuments: BY_FILTER,
  deleteMany: BY_FILTER,
  deleteOne: BY_FILTER,
  distinct: [identity, ...BY_FILTER],
  find: BY_FILTER,
  findOne: BY_FILTER,
  findOneAndDelete: BY_FILTER,
  findOneAndReplace: REPLACE,
  findOneAndUpdate: UPDATE,
  insertMany: [identity, identity],
  insertOne: [identity, identity],
  replaceOne: REPLACE,
  updateMany: UPDATE,
  updateOne: UPDATE,
};
/** These methods return a cursor. Each maps to the cursor's method that can set a filter or add a stage, which is guarded too. */
const CURSORS: Record<string, string> = { find: "filter", aggregate: "addStage" };
const READS = ["aggregate", "count", "countDocuments", "distinct", "find", "findOne"];

const guardedOnes = new WeakSet<object>();

/** Returns a wrapper that inherits from the collection. The original is not patched, because its methods call each other. */
export function guardCollection<T extends Document>(
  collection: Collection<T>,
): Collection<T> {
  if (guardedOnes.has(collection)) return collection;
  const { namespace, collectionName } = collection;
  const guarded = Object.create(collection) as Collection<T>;
  guardedOnes.add(guarded);
  const own = [namespace];
  for (const [name, prepare] of Object.entries(METHODS)) {
    const builder = CURSORS[name];
    const isRead = READS.includes(name);
    // A pipeline and a view can read other collections.
    const listRead = ({ attempt: { writes, batch } }: Run): Namespaces =>
      name === "aggregate" ||
      (isRead && (batch || !writes.isEmpty) && !isOrdinary(collection as never))
        ? "all"
        : own;
    const seesWrites = ({ attempt }: Run, args: readonly unknown[]): boolean =>
      name !== "findOne" || attempt.writes.mayChange(collection as never, listIds(args));
    const admit = (run: Run, args: readonly unknown[]): void => {
      for (const one of args.slice(0, prepare.length - 1))
        rejectPromises(one, `${name} on ${collectionName}`);
      if (isRead) return run.locks.noteRead(namespace, listIds(args));
      // A lock must not refuse a program only because its collection is new.
      run.noteWrite(namespace, () => listWritten(collection as never, name, args, true));
      if (name.startsWith("insert"))
        for (const document of [args[0]].flat() as Document[])
          run.noteTried(collection as never, { name: "insertOne", document });
      run.attempt.preloaded?.forget(
        namespace,
        listWritten(collection as never, name, args),
      );
    };
    /** @returns the batch that the operation belongs to */
    const note = (run: Run | undefined, args: readonly unknown[]): Batch | undefined => {
      const batch = isRead && !run ? findBatch() : run?.attempt.batch;
      if (batch) noteInBatch(batch, collection as never, name, args);
      return batch;
    };
    define(guarded, name, (...given) => {
      const args = given.map((one, place) => prepare[place]?.(one, collectionName));
      const options: { [RUN]?: Run; session?: unknown } = Object(
        args[prepare.length - 1],
      );
      const run = options[RUN] ?? findRun(options.session);
      if (run) admit(run, args);
      const batch = note(run, args);
      const call = <R>(): R => Reflect.get(collection, name).apply(collection, args);
      if (!builder)
        return run
          ? run.enqueue(
              listRead(run),
              run.attempt.inserted?.watch(
                collection as never,
                name,
                args,
                options,
                call,
              ) ?? call,
              seesWrites(run, args),
            )
          : call<Promise<unknown>>().catch(rethrowFromBackbone);
      const cursor: AbstractCursor = call();
      const build: Method = Reflect.get(cursor, builder);
      define(cursor, builder, (one) => {
        batch?.read(namespace);
        run?.locks.noteRead(namespace);
        return build.call(cursor, prepare[0]?.(one, collectionName));
      });
      return run ? queueReads(cursor, run, () => listRead(run)) : noteOrigin(cursor);
    });
  }
  return guarded;
}

const listIds = (args: readonly unknown[]): Ids =>
  getField(args.at(-1), "collation") ? undefined : listMatchedIds(args[0]);

function listWritten(
  collection: Collection,
  method: string,
  args: readonly unknown[],
  ifUnknown = false,
): Ids {
  if (method.startsWith("insert")) return listInsertedIds([args[0]].flat());
  return isOrdinary(collection, ifUnknown) ? listIds(args) : undefined;
}

function noteInBatch(
  batch: Batch,
  collection: Collection,
  method: string,
  args: readonly unknown[],
): void {
  const { namespace } = collection;
  if (!READS.includes(method))
    batch.write(namespace, listWritten(collection, method, args));
  else if (method !== "aggregate" && isOrdinary(collection))
    batch.read(namespace, listIds(args));
  else batch.readAnything();
}

function noteOrigin(cursor: AbstractCursor): AbstractCursor {
  const { hasNext, next } = cursor;
  return Object.assign(cursor, {
    hasNext: () => hasNext.call(cursor).catch(rethrowFromBackbone),
    next: () => next.call(cursor).catch(rethrowFromBackbone),
  });
}

/**
 * Each batch is one operation, so the body of a loop over the cursor can use the transaction. Only the first batch waits
 * for collected writes: a loop that collects a write for each document must not send each of them.
 */
function queueReads(
  cursor: AbstractCursor,
  run: Run,
  listRead: () => Namespaces,
): AbstractCursor {
  const { hasNext, next } = cursor;
  const fetch = async (): Promise<boolean> =>
    cursor.bufferedCount() > 0 ||
    run.enqueue(cursor.id ? [] : listRead(), () => hasNext.call(cursor));
  const read = async (): Promise<unknown> => ((await fetch()) ? next.call(cursor) : null);
  // A cursor's other ways to read use these.
  return Object.assign(cursor, { hasNext: fetch, next: read, tryNext: read });
}

function define(target: object, name: string, value: Method): void {
  Object.defineProperty(target, name, { value, configurable: true, writable: true });
}
