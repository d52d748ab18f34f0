/**
 * One attempt of a transaction. It owns its session, and runs the operations in the order of their calls, one at a time.
 * After the first failure, and after its function has ended, it sends nothing more.
 *
 * Writes whose results nobody reads are collected, and sent together before the commit or before another operation on one
 * of their collections. A command costs both sides much more than a document does. Awaited inserts are deferred in the
 * same way, because their result is known in advance. If that turns out wrong, the function runs again without it.
 */

import {
  type ClientSession,
  type Collection,
  type Db,
  type Document,
  type MongoClient,
  MongoInvalidArgumentError,
} from "mongodb";
import { TransactionEndedError } from "../util/errors/errors.ts";
import { BookkeepingError, concernsAll, isDuplicateKey } from "../util/errors/failure.ts";
import { rethrowFromBackbone } from "../util/errors/origin.ts";
import {
  type Batch,
  BatchEnded,
  type Ids,
  listInsertedIds,
  listMatchedIds,
} from "./batch.ts";
import { isOrdinary } from "./catalog.ts";
import { isTransient } from "./commit.ts";
import { Operation } from "./operation.ts";
import type { Preloaded } from "./preloaded.ts";
import { sendWrites, type Write, type WritesOf } from "./send-writes.ts";
import { noteNamespaces } from "./sharding.ts";
import { isCopyable, snapshot } from "./snapshot.ts";
import { StrayWork, settlePromises } from "./stray-work.ts";

const CAUGHT =
  ". MongoDB aborts a transaction at a duplicate key, even if the error is caught; remedy: use updateOne with upsert, look first, or catch the error outside of the transaction.";

/** More documents are worth a command of their own. */
const MAX_DEFERRED = 100;

/** The function must run again with immediate inserts, so that it sees what they do. */
export class DeferralFailed extends Error {
  constructor() {
    super("This run is given up, and repeated with immediate inserts.");
  }
}

/** The databases of services that take `tx.session` after an insert. Their functions would run twice every time. */
const neverDeferring = new WeakSet<Db>();

const attempts = new WeakMap<object, TransactionAttempt>();

/** The attempt that owns the session, if it is one of ours. */
export const findAttempt = (session: unknown): TransactionAttempt | undefined =>
  attempts.get(session as object);

type SendWrites = (writes: readonly WritesOf[]) => Promise<void>;

interface Failure {
  readonly error: unknown;
  /** The function was given this error by the operation that caused it, and may throw one of its own instead. */
  readonly wasTold: boolean;
}

export class TransactionAttempt {
  /** Set while handlers share it. */
  batch: Batch | undefined;
  /** Set if the members of a group have announced their reads. */
  preloaded: Preloaded | undefined;
  readonly #client: MongoClient;
  readonly #session: ClientSession;
  /** By namespace. Only the order within a collection can matter. */
  readonly #collected = new Map<string, WritesOf>();
  readonly #stray = new StrayWork();
  readonly #nested = new Set<Promise<unknown>>();
  readonly #rollbackHooks: (() => void)[] = [];
  #queue: Promise<void> = Promise.resolve();
  #failure: Failure | undefined;
  #hasEnded = false;
  #isCommitting = false;
  #isBlind = true;
  #writes = 0;
  #hasCalleeCommit = false;
  #mayDefer: boolean;
  /** Set while deferred inserts wait to be sent. */
  #deferredTo: Db | undefined;
  /** Also set while they are on their way. */
  #hasDeferred = false;

  constructor(client: MongoClient, session: ClientSession, mayDefer: boolean) {
    this.#mayDefer = mayDefer;
    this.#client = client;
    this.#session = session;
    attempts.set(session, this);
  }

  /** Resolves when no command is on its way. */
  get idle(): Promise<void> {
    return this.#queue;
  }

  /** Its function has returned, and nothing has failed. */
  get hasSucceeded(): boolean {
    return this.#hasEnded && !this.#failure;
  }

  /** Whether it matters which collections a read can see. */
  get watchesReads(): boolean {
    return this.#collected.size > 0 || this.batch !== undefined;
  }

  get hasWritten(): boolean {
    return this.#writes > 0;
  }

  /** An action that the function has called has committed a transaction of its own. */
  get hasCalleeCommit(): boolean {
    return this.#hasCalleeCommit;
  }

  noteCalleeCommit(): void {
    this.#hasCalleeCommit = true;
  }

  stopDeferring(): void {
    this.#mayDefer = false;
  }

  noteWrite(): void {
    this.#writes++;
  }

  /** @throws TransactionEndedError, which also prevents the commit unless that has begun */
  assertOpen(): void {
    if (!this.#hasEnded) return;
    const error = new TransactionEndedError();
    this.abort(error);
    throw error;
  }

  /** For another service's `tx` in this transaction. */
  get session(): ClientSession {
    return this.#session;
  }

  /**
   * The function is about to call an action, whose effect stays. That must not happen in a run which a plain program would
   * not have made, or would have left earlier.
   * @returns what the call must wait for; it rejects if the call must not be made
   */
  prepareCall(): Promise<void> | undefined {
    const given = this.#failure?.error;
    if (given instanceof DeferralFailed || given instanceof BatchEnded)
      return Promise.reject(given);
    if (this.#hasEnded) return undefined;
    const refusal = this.batch?.refuseCall();
    if (refusal) return Promise.reject(this.abort(refusal));
    const hasDeferred = this.#hasDeferred;
    this.#mayDefer = false;
    if (!hasDeferred) return undefined;
    return this.send().then(() => {
      this.#hasDeferred = false;
    });
  }

  /** For operations that the attempt may not see, and that therefore can't wait for deferred inserts. */
  lendSession(): ClientSession {
    this.assertOpen();
    this.#isBlind = false;
    this.#mayDefer = false;
    this.batch?.writeAnything();
    this.preloaded = undefined;
    if (!this.#deferredTo) return this.#session;
    neverDeferring.add(this.#deferredTo);
    throw this.abort(new DeferralFailed());
  }

  /**
   * Collects inserts that the function awaits. As with the driver, a document without an id gets one.
   * @returns undefined if they must be sent at once
   */
  defer<T>(
    collection: Collection,
    documents: readonly Document[],
    toResult: () => T,
  ): Promise<T> | undefined {
    const isPossible =
      this.#mayDefer &&
      !this.#hasEnded &&
      !neverDeferring.has(collection.db) &&
      documents?.length > 0 &&
      documents.length <= MAX_DEFERRED &&
      documents.every(
        (one) => Object.isExtensible(one) && !Array.isArray(one) && isCopyable(one),
      );
    if (!isPossible) return undefined;
    for (const document of documents) {
      document._id ??= this.#client.options.pkFactory.createPk();
      this.add(collection, {
        name: "insertOne",
        document: snapshot(document) as Document,
      });
    }
    this.#deferredTo = collection.db;
    this.#hasDeferred = true;
    const result = toResult();
    // It takes longer than the pause in `end`, so that stray code which waits for it is noticed.
    return this.#enqueue(() =>
      settlePromises()
        .then(settlePromises)
        .then(() => result),
    );
  }

  /** Whether the documents with these ids may be among those that the collected writes change. */
  mayChange(collection: Collection, ids: Ids): boolean {
    const writes = this.#collected.get(collection.namespace)?.writes ?? [];
    return (
      !ids ||
      writes.length > MAX_DEFERRED ||
      writes.some(
        (write) =>
          listWrittenIds(collection, write)?.some((id) => ids.includes(id)) ?? true,
      )
    );
  }

  /** For a function that has thrown: had its inserts been immediate, one of them might have thrown first. */
  async sendDeferred(): Promise<void> {
    if (this.#deferredTo && !this.#failure) await this.send();
  }

  /** Collects a write, which must not be changed afterwards. */
  add(collection: Collection, write: Write): void {
    this.assertOpen();
    this.noteWrite();
    const { namespace } = collection;
    this.batch?.write(namespace, listWrittenIds(collection, write));
    this.preloaded?.forget(namespace, listWrittenIds(collection, write));
    const known = this.#collected.get(namespace);
    if (known) known.writes.push(write);
    else this.#collected.set(namespace, { collection, writes: [write] });
  }

  /**
   * Runs an operation after all earlier ones.
   * @param namespaces the collections that it uses
   * @param seesWrites false: it reads other documents than those of the collected writes, which can go on waiting
   */
  run<T>(
    namespaces: readonly string[] | "all",
    command: () => Promise<T>,
    seesWrites = true,
  ): Promise<T> {
    try {
      this.assertOpen();
    } catch (error) {
      const refused = new Operation<T>((_, reject) => reject(error));
      if (!this.#isCommitting) refused.markHandled();
      return refused;
    }
    this.#isBlind = false;
    if (namespaces !== "all") noteNamespaces(this.#client, this.#session, namespaces);
    if (
      namespaces === "all" ||
      (seesWrites && namespaces.some((name) => this.#collected.has(name)))
    )
      this.#flush();
    return this.#enqueue(command);
  }

  #enqueue<T>(command: () => Promise<T>): Promise<T> {
    const operation: Operation<T> = new Operation((resolve, reject) => {
      this.#queue = this.#queue.then(async () => {
        try {
          this.#throwFailure();
          resolve(await command().catch(rethrowFromBackbone));
        } catch (error) {
          const wasTold = operation.isAwaited;
          // The driver has sent nothing then, so a function that handles the error can go on.
          const isHarmless = wasTold && error instanceof MongoInvalidArgumentError;
          if (!isHarmless) this.#failure ??= { error, wasTold };
          operation.markHandled();
          reject(error);
        }
        this.#stray.pending.delete(operation);
      });
    });
    this.#stray.pending.add(operation);
    return operation;
  }

  /** Notes work of a data layer that leads to operations. If the function returns before it ends, nothing is committed. */
  track<T>(work: Promise<T>): Promise<T> {
    if (this.#isCommitting) return work;
    return this.#stray.track(work, (error) => {
      this.#failure ??= { error, wasTold: false };
    });
  }

  /**
   * Runs an inner transaction as a part of this one, which waits for it even if the function does not. MongoDB has no
   * savepoints, so if it fails after a write, the whole attempt has failed.
   */
  nest<T>(work: () => Promise<T>): Promise<T> {
    const before = this.#writes;
    const inner = work().catch((error: unknown) => {
      if (this.#writes > before) this.#failure ??= { error, wasTold: true };
      throw error;
    });
    const ended = (): void => void this.#nested.delete(inner);
    this.#nested.add(inner);
    inner.then(ended, ended);
    return this.track(inner);
  }

  /** For a data layer that remembers what it has written. The last hook runs first. */
  onRollback(hook: () => void): void {
    this.#rollbackHooks.push(hook);
  }

  async runRollbackHooks(): Promise<void> {
    await this.#stray.drain(() => this.#queue);
    for (const hook of this.#rollbackHooks.toReversed()) hook();
  }

  /** Sends the collected writes. @throws the attempt's first failure */
  async send(): Promise<void> {
    this.#flush();
    await this.#queue;
    this.#throwFailure();
  }

  /**
   * A function has returned. An operation that nobody waits for still becomes part of the transaction. If code waits
   * for one, the rest of that code would come too late, so nothing is committed.
   */
  async settle(): Promise<void> {
    await settlePromises();
    while (this.#nested.size > 0)
      await Promise.allSettled(this.#nested).then(settlePromises);
    if (this.#stray.exists) {
      // Nobody would catch an error in that code, which ends the process. So it may finish before the rollback.
      await this.#stray.drain(() => this.#queue);
      this.abort(new TransactionEndedError());
    }
  }

  /** The same between the functions that share the attempt. @throws its first failure */
  async endMember(): Promise<void> {
    await this.settle();
    this.#throwFailure();
    this.batch?.endMember();
  }

  /** The last function has returned. */
  async end(): Promise<void> {
    await this.settle();
    this.#hasEnded = true;
  }

  /** From here on, a late use can't stop the transaction. @throws the attempt's first failure */
  beginCommit(): void {
    this.#throwFailure();
    this.#isCommitting = true;
  }

  /** Ends the attempt as failed. @returns the error to report, which may be an earlier one */
  abort(error: unknown): unknown {
    if (this.#isCommitting) return error;
    this.#hasEnded = true;
    this.#failure ??= { error, wasTold: false };
    const first = this.#failure.error;
    if (isTransient(first) || concernsAll(first)) return first;
    return this.#failure.wasTold || error instanceof BookkeepingError ? error : first;
  }

  /** If the collected writes are the whole transaction, returns the step that commits them elsewhere. */
  handOver(commit: SendWrites): (() => Promise<void>) | undefined {
    return this.#isBlind && this.#collected.size > 0 ? this.#take(commit) : undefined;
  }

  #flush(): void {
    if (this.#collected.size === 0) return;
    this.#isBlind = false;
    const send = this.#take((writes) => sendWrites(this.#client, this.#session, writes));
    this.#queue = this.#queue.then(async () => {
      try {
        if (!this.#failure) await send();
      } catch (error) {
        this.#failure ??= { error, wasTold: false };
      }
    });
  }

  #take(send: SendWrites): () => Promise<void> {
    const writes = [...this.#collected.values()];
    const hasDeferred = this.#deferredTo !== undefined;
    this.#collected.clear();
    this.#deferredTo = undefined;
    return () =>
      send(writes).catch((error: unknown) => {
        if (hasDeferred && !isTransient(error) && !concernsAll(error))
          throw new DeferralFailed();
        rethrowFromBackbone(error);
      });
  }

  #throwFailure(): void {
    if (!this.#failure) return;
    const { error, wasTold } = this.#failure;
    if (wasTold && isDuplicateKey(error) && !error.message.endsWith(CAUGHT))
      error.message += CAUGHT;
    throw error;
  }
}

function listWrittenIds(collection: Collection, write: Write): Ids {
  if (write.name === "insertOne") return listInsertedIds([write.document]);
  return isOrdinary(collection) ? listMatchedIds(write.filter) : undefined;
}
