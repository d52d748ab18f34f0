/**
 * One attempt of a transaction. It owns its session, and runs the operations in the order of their calls, one at a time.
 * After the first failure, and after its function has ended, it sends nothing more.
 *
 * Writes whose results nobody reads are collected, and sent together before the commit or before another operation on one
 * of their collections. A command costs both sides much more than a document does.
 */
import {
  type ClientSession,
  type Collection,
  type MongoClient,
  MongoInvalidArgumentError,
} from "mongodb";
import { TransactionEndedError } from "../errors/errors.ts";
import { BookkeepingError, concernsAll, isDuplicateKey } from "../errors/failure.ts";
import { isTransient } from "./commit.ts";
import { sendWrites, type Write, type WritesOf } from "./send-writes.ts";

const CAUGHT =
  ". MongoDB aborts a transaction at a duplicate key, even if the error is caught; remedy: use updateOne with upsert, look first, or catch the error outside of the transaction.";

/** How long code that the function has not awaited may go on, in milliseconds. */
const STRAY_MS = 1_000;

/** Resolves when all code has run that waits for nothing but settled promises. */
const settlePromises = (): Promise<void> =>
  new Promise((resolve) => process.nextTick(resolve));

const attempts = new WeakMap<object, TransactionAttempt>();

/** The attempt that owns the session, if it is one of ours. */
export const findAttempt = (session: unknown): TransactionAttempt | undefined =>
  attempts.get(session as object);

/** The result of an operation, which knows whether any code waits for it. */
class Operation<T> extends Promise<T> {
  static override readonly [Symbol.species] = Promise;
  isAwaited = false;

  // biome-ignore lint/suspicious/noThenProperty: it is a promise
  override then<A = T, B = never>(
    onValue?: ((value: T) => A | PromiseLike<A>) | null,
    onError?: ((error: unknown) => B | PromiseLike<B>) | null,
  ): Promise<A | B> {
    this.isAwaited = true;
    return super.then(onValue, onError);
  }

  /** The transaction reports the error, so it must not end the process as an unhandled one. */
  markHandled(): void {
    super.then(undefined, () => {});
  }
}

interface Failure {
  readonly error: unknown;
  /** The function was given this error by the operation that caused it, and may throw one of its own instead. */
  readonly wasTold: boolean;
}

export class TransactionAttempt {
  readonly #client: MongoClient;
  readonly #session: ClientSession;
  /** By namespace. Only the order within a collection can matter. */
  readonly #collected = new Map<string, WritesOf>();
  readonly #pending = new Set<Operation<unknown>>();
  #queue: Promise<void> = Promise.resolve();
  #failure: Failure | undefined;
  #hasEnded = false;
  #isCommitting = false;
  #isBlind = true;

  constructor(client: MongoClient, session: ClientSession) {
    this.#client = client;
    this.#session = session;
    attempts.set(session, this);
  }

  /** Resolves when no command is on its way. */
  get idle(): Promise<void> {
    return this.#queue;
  }

  /** @throws TransactionEndedError, which also prevents the commit unless that has begun */
  assertOpen(): void {
    if (!this.#hasEnded) return;
    const error = new TransactionEndedError();
    this.abort(error);
    throw error;
  }

  /** Says that the session is or may be used for more than collected writes. */
  noteUse(): void {
    this.assertOpen();
    this.#isBlind = false;
  }

  /** Collects a write, which must not be changed afterwards. */
  add(collection: Collection, write: Write): void {
    this.assertOpen();
    const { namespace } = collection;
    const known = this.#collected.get(namespace);
    if (known) known.writes.push(write);
    else this.#collected.set(namespace, { collection, writes: [write] });
  }

  /**
   * Runs an operation after all earlier ones.
   * @param namespaces the collections whose collected writes it must see
   */
  run<T>(namespaces: readonly string[] | "all", command: () => Promise<T>): Promise<T> {
    try {
      this.noteUse();
    } catch (error) {
      const refused = new Operation<T>((_, reject) => reject(error));
      if (!this.#isCommitting) refused.markHandled();
      return refused;
    }
    if (namespaces === "all" || namespaces.some((name) => this.#collected.has(name)))
      this.#flush();
    const operation: Operation<T> = new Operation((resolve, reject) => {
      this.#queue = this.#queue.then(async () => {
        try {
          this.#throwFailure();
          resolve(await command());
        } catch (error) {
          const wasTold = operation.isAwaited;
          // The driver has sent nothing then, so a function that handles the error can go on.
          const isHarmless = wasTold && error instanceof MongoInvalidArgumentError;
          if (!isHarmless) this.#failure ??= { error, wasTold };
          operation.markHandled();
          reject(error);
        }
        this.#pending.delete(operation);
      });
    });
    this.#pending.add(operation);
    return operation;
  }

  /** Sends the collected writes. @throws the attempt's first failure */
  async send(): Promise<void> {
    this.#flush();
    await this.#queue;
    this.#throwFailure();
  }

  /**
   * The function has returned. An operation that nobody waits for still becomes part of the transaction. If code waits
   * for one, the rest of that code would come too late, so nothing is committed.
   */
  async end(): Promise<void> {
    await settlePromises();
    if ([...this.#pending].some(({ isAwaited }) => isAwaited)) {
      // Nobody would catch an error in that code, which ends the process. So it may finish before the rollback.
      const deadline = performance.now() + STRAY_MS;
      while (this.#pending.size > 0 && performance.now() < deadline)
        await this.#queue.then(settlePromises);
      this.abort(new TransactionEndedError());
    }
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

  /** Hands the collected writes over to be committed elsewhere, if they are the whole transaction. */
  takeIfBlind(): WritesOf[] | undefined {
    return this.#isBlind && this.#collected.size > 0 ? this.#take() : undefined;
  }

  #flush(): void {
    if (this.#collected.size === 0) return;
    this.#isBlind = false;
    const writes = this.#take();
    this.#queue = this.#queue.then(async () => {
      try {
        if (!this.#failure) await sendWrites(this.#client, this.#session, writes);
      } catch (error) {
        this.#failure ??= { error, wasTold: false };
      }
    });
  }

  #take(): WritesOf[] {
    const all = [...this.#collected.values()];
    this.#collected.clear();
    return all;
  }

  #throwFailure(): void {
    if (!this.#failure) return;
    const { error, wasTold } = this.#failure;
    if (wasTold && isDuplicateKey(error) && !error.message.endsWith(CAUGHT))
      error.message += CAUGHT;
    throw error;
  }
}
