/**
 * Wraps the driver's collections for services. The wrapper checks filters for `undefined`, and puts each
 * operation that has a transaction's session into that transaction's queue. This happens at the driver's level, because
 * applications can also pass `tx.session` to a collection themselves.
 */

import type { AbstractCursor, Collection, Document } from "mongodb";
import { rethrowFromBackbone } from "../util/errors/origin.ts";
import { getField } from "../util/values/get-field.ts";
import { rejectPromises } from "../util/values/promises.ts";
import {
  type Batch,
  type DocumentIds,
  listInsertedIds,
  listMatchedIds,
} from "./batching/batch.ts";
import { isPlainCollection } from "./catalog.ts";
import {
  checkBulkWrites,
  checkFilter,
  checkPipeline,
  checkUpdate,
  checkWrite,
  checkWriteFilter,
} from "./filters.ts";
import { generateIds } from "./generated-ids.ts";
import type { CallbackRun } from "./run.ts";
import { findBatch, findRun, getScope } from "./scope.ts";

/**
 * The key of a hidden option that tells which execution of a transaction's callback (`CallbackRun`) a database
 * operation belongs to. The session doesn't tell that, because several callbacks may share one session.
 */
export const RUN = Symbol("run");

type ArgumentCheck = ((argument: unknown, collection: string) => void) | undefined;
type Namespaces = readonly string[] | "all";
type Method = (...args: unknown[]) => unknown;

const READ_ARGUMENTS = [checkFilter, undefined];
const DELETE_ARGUMENTS = [checkWriteFilter, undefined];
const UPDATE_ARGUMENTS = [checkWriteFilter, checkUpdate, checkWrite];
const REPLACE_ARGUMENTS = [checkWriteFilter, undefined, undefined];

/** For each collection method, the check of each argument, if it has one. The last argument is always the options. */
export const METHOD_ARGUMENTS: Record<string, readonly ArgumentCheck[]> = {
  aggregate: [checkPipeline, undefined],
  bulkWrite: [checkBulkWrites, undefined],
  count: READ_ARGUMENTS,
  countDocuments: READ_ARGUMENTS,
  deleteMany: DELETE_ARGUMENTS,
  deleteOne: DELETE_ARGUMENTS,
  distinct: [undefined, ...READ_ARGUMENTS],
  find: READ_ARGUMENTS,
  findOne: READ_ARGUMENTS,
  findOneAndDelete: DELETE_ARGUMENTS,
  findOneAndReplace: REPLACE_ARGUMENTS,
  findOneAndUpdate: UPDATE_ARGUMENTS,
  insertMany: [undefined, undefined],
  insertOne: [undefined, undefined],
  replaceOne: REPLACE_ARGUMENTS,
  updateMany: UPDATE_ARGUMENTS,
  updateOne: UPDATE_ARGUMENTS,
};
/**
 * Maps each method that returns a cursor to the cursor's method that sets a filter or adds a stage. That cursor method
 * is wrapped too.
 */
const CURSOR_METHODS: Record<string, string> = { find: "filter", aggregate: "addStage" };
const READ_METHODS = [
  "aggregate",
  "count",
  "countDocuments",
  "distinct",
  "find",
  "findOne",
];

const guardedCollections = new WeakSet<object>();

/** Returns a wrapper that inherits from the collection. The original is not patched, because its methods call each other. */
export function guardCollection<T extends Document>(
  collection: Collection<T>,
): Collection<T> {
  if (guardedCollections.has(collection)) return collection;
  const { namespace, collectionName } = collection;
  // The driver's getter builds the namespace anew each time, and every write uses it as a key of several maps.
  const guarded: Collection<T> = Object.create(collection, {
    namespace: { value: namespace },
  });
  guardedCollections.add(guarded);
  const collectionNamespaces = [namespace];
  for (const [name, checks] of Object.entries(METHOD_ARGUMENTS)) {
    const builderName = CURSOR_METHODS[name];
    const isRead = READ_METHODS.includes(name);
    // An aggregation pipeline or a view can read any collection, so it counts as reading all of them.
    const listReadNamespaces = ({
      attempt: { writes, batch },
    }: CallbackRun): Namespaces =>
      name === "aggregate" ||
      (isRead && (batch || !writes.isEmpty) && !isPlainCollection(collection as never))
        ? "all"
        : collectionNamespaces;
    const needsBufferedWrites = (
      { attempt }: CallbackRun,
      args: readonly unknown[],
    ): boolean =>
      name !== "findOne" ||
      attempt.writes.mayChange(collection as never, listFilterIds(args));
    const joinRun = (run: CallbackRun, args: unknown[], options: object): void => {
      // A command on `tx.session` waits for the transaction's queue, so a command in that queue needs the real session.
      if (getField(options, "session") !== run.attempt.session)
        args[checks.length - 1] = { ...options, session: run.attempt.session };
      for (const argument of args.slice(0, checks.length - 1))
        rejectPromises(argument, `${name} on ${collectionName}`);
      if (isRead) {
        run.noteRead();
        return run.locks.noteRead(namespace, listFilterIds(args));
      }
      // The ids are used to check that the write respects `tx.lock`. For that check, an unknown collection is assumed
      // to be plain (no view, no collation). Otherwise a transaction could fail the check only because its collection
      // is new.
      run.noteWrite(namespace, () =>
        listAffectedIds(collection as never, name, args, true),
      );
      prepareWrite(run, collection as never, name, args[0], options);
      run.attempt.preloaded?.forget(
        namespace,
        listAffectedIds(collection as never, name, args),
      );
    };
    /** Records the operation in the batch of event handlers that it belongs to, if any, and returns that batch. */
    const findAndUpdateBatch = (
      run: CallbackRun | undefined,
      args: readonly unknown[],
    ): Batch | undefined => {
      const batch = isRead && !run ? findBatch() : run?.attempt.batch;
      if (batch) recordInBatch(batch, collection as never, name, args);
      return batch;
    };
    defineMethod(guarded, name, (...args) => {
      checkArguments(checks, args, collectionName);
      const options: { [RUN]?: CallbackRun; session?: unknown } = Object(
        args[checks.length - 1],
      );
      const run = options[RUN] ?? findRun(options.session);
      if (run) joinRun(run, args, options);
      else getScope().run?.noteRead();
      const batch = findAndUpdateBatch(run, args);
      const call = <R>(): R => Reflect.get(collection, name).apply(collection, args);
      if (!builderName)
        return run
          ? run.enqueue(listReadNamespaces(run), call, needsBufferedWrites(run, args))
          : call<Promise<unknown>>().catch(rethrowFromBackbone);
      const cursor: AbstractCursor = call();
      const build: Method = Reflect.get(cursor, builderName);
      defineMethod(cursor, builderName, (argument) => {
        batch?.read(namespace);
        run?.locks.noteRead(namespace);
        checks[0]?.(argument, collectionName);
        return build.call(cursor, argument);
      });
      return run
        ? queueReads(cursor, run, () => listReadNamespaces(run))
        : markErrorOrigin(cursor);
    });
  }
  return guarded;
}

function checkArguments(
  checks: readonly ArgumentCheck[],
  args: readonly unknown[],
  collection: string,
): void {
  for (const [position, argument] of args.entries())
    checks[position]?.(argument, collection);
}

/** Generates the ids of inserted documents. Any other write counts as a read too, because its result depends on the stored data. */
function prepareWrite(
  run: CallbackRun,
  { db }: Collection,
  method: string,
  documents: unknown,
  options: object,
): void {
  const isInsert = method.startsWith("insert");
  if (!isInsert) run.noteRead();
  const leavesIdToServer =
    getField(options, "forceServerObjectId") ?? db.options?.forceServerObjectId;
  if ((isInsert || method === "bulkWrite") && !leavesIdToServer)
    generateIds(run.attempt, method, documents);
}

const listFilterIds = (args: readonly unknown[]): DocumentIds =>
  getField(args.at(-1), "collation") ? undefined : listMatchedIds(args[0]);

function listAffectedIds(
  collection: Collection,
  method: string,
  args: readonly unknown[],
  assumePlain = false,
): DocumentIds {
  if (method.startsWith("insert")) return listInsertedIds([args[0]].flat());
  return isPlainCollection(collection, assumePlain) ? listFilterIds(args) : undefined;
}

function recordInBatch(
  batch: Batch,
  collection: Collection,
  method: string,
  args: readonly unknown[],
): void {
  const { namespace } = collection;
  if (!READ_METHODS.includes(method))
    batch.write(namespace, listAffectedIds(collection, method, args));
  else if (method !== "aggregate" && isPlainCollection(collection))
    batch.read(namespace, listFilterIds(args));
  else batch.readAnything();
}

function markErrorOrigin(cursor: AbstractCursor): AbstractCursor {
  const { hasNext, next } = cursor;
  return Object.assign(cursor, {
    hasNext: () => hasNext.call(cursor).catch(rethrowFromBackbone),
    next: () => next.call(cursor).catch(rethrowFromBackbone),
  });
}

/**
 * Makes a cursor fetch through the transaction's queue. Each fetch is a separate operation, so the body of a loop over
 * the cursor can use the transaction too. The buffered writes are sent only before the first fetch. Otherwise a loop
 * that buffers a write for each document would keep sending small batches.
 */
function queueReads(
  cursor: AbstractCursor,
  run: CallbackRun,
  listReadNamespaces: () => Namespaces,
): AbstractCursor {
  const { hasNext, next } = cursor;
  const fetch = async (): Promise<boolean> =>
    cursor.bufferedCount() > 0 ||
    run.enqueue(cursor.id ? [] : listReadNamespaces(), () => hasNext.call(cursor));
  const read = async (): Promise<unknown> => ((await fetch()) ? next.call(cursor) : null);
  // The cursor's other read methods, such as `toArray`, call these three methods.
  return Object.assign(cursor, { hasNext: fetch, next: read, tryNext: read });
}

function defineMethod(target: object, name: string, value: Method): void {
  Object.defineProperty(target, name, { value, configurable: true, writable: true });
}
