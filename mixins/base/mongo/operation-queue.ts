/**
 * Runs the database operations of a transaction one at a time, in the order in which they were called. After a failure,
 * it sends no more operations.
 */
import { MongoInvalidArgumentError } from "mongodb";
import { BookkeepingError, isDuplicateKey } from "../util/errors/failure.ts";
import { rethrowFromBackbone } from "../util/errors/origin.ts";
import { withTimeout } from "../util/time/in-time.ts";
import { DeferralFailed, type WriteBuffer } from "./batching/write-buffer.ts";
import { isCausedByFunction } from "./commit.ts";

const CAUGHT_DUPLICATE_HINT =
  ". MongoDB aborts a transaction at a duplicate key, even if the error is caught; remedy: use updateOne with upsert, look first, or catch the error outside of the transaction.";

/** How long a transaction waits for work that its callback has started but not awaited. */
const DRAIN_TIMEOUT_MS = 1_000;

/**
 * Resolves after the pending microtasks have run, which means all code that waits only for promises that are already
 * settled.
 */
export const flushMicrotasks = (): Promise<void> =>
  new Promise((resolve) => process.nextTick(resolve));

/** A promise for the result of a database operation. It records whether any code has awaited it. */
export class Operation<T> extends Promise<T> {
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

  /** Prevents an unhandled rejection, which would end the process. The transaction itself reports the error. */
  markHandled(): void {
    super.then(undefined, () => {});
  }
}

export class OperationQueue {
  /** Resolves when all operations that are queued so far have completed. */
  idle: Promise<void> = Promise.resolve();
  /**
   * The transaction's first failure. `wasTold` is true if the transaction's callback has received this error,
   * and so may throw its own error instead.
   */
  failure: { readonly error: unknown; readonly wasTold: boolean } | undefined;
  readonly #pending = new Set<Operation<unknown>>();
  readonly #tracked = new Set<Promise<unknown>>();
  readonly #writes: WriteBuffer;

  constructor(writes: WriteBuffer) {
    this.#writes = writes;
  }

  /** Whether tracked work is still running, or code is still waiting for an operation, as after `forEach(async …)`. */
  get isAwaited(): boolean {
    return (
      this.#tracked.size > 0 ||
      [...this.#pending].some((operation) => operation.isAwaited)
    );
  }

  add<T>(command: () => Promise<T>): Promise<T> {
    const operation: Operation<T> = new Operation((resolve, reject) => {
      this.idle = this.idle.then(async () => {
        try {
          this.throwFailure();
          resolve(await command().catch(rethrowFromBackbone));
        } catch (error) {
          const reachedCallback = operation.isAwaited;
          // The driver rejects an invalid argument before it sends anything, so the transaction can continue if its
          // callback catches the error.
          const isHarmless =
            reachedCallback && error instanceof MongoInvalidArgumentError;
          if (!isHarmless) this.failStep(error, reachedCallback);
          operation.markHandled();
          reject(error);
        }
        this.#pending.delete(operation);
      });
    });
    this.#pending.add(operation);
    return operation;
  }

  /**
   * Tracks work that will issue database operations later, such as a Mongoose `save`. If the work fails and no code
   * awaits it, the transaction fails with its error.
   */
  track<T>(work: Promise<T>): Promise<T> {
    const operation = new Operation<T>((resolve) => resolve(work));
    operation.markHandled();
    const completion: Promise<unknown> = work
      .catch(async (error: unknown) => {
        // Waits for one microtask, because `await` calls `then` on a promise subclass only in the next microtask.
        if (!operation.isAwaited) await Promise.resolve();
        if (!operation.isAwaited) this.failStep(error);
      })
      .then(() => this.#tracked.delete(completion));
    this.#tracked.add(completion);
    return operation;
  }

  /** Waits until all queued and tracked work has ended, but gives up after about `DRAIN_TIMEOUT_MS`. */
  async drain(): Promise<void> {
    const deadline = performance.now() + DRAIN_TIMEOUT_MS;
    while (this.#pending.size + this.#tracked.size > 0 && performance.now() < deadline) {
      await this.idle;
      await withTimeout(DRAIN_TIMEOUT_MS, Promise.all(this.#tracked), Error).catch(
        () => {},
      );
      await flushMicrotasks();
    }
  }

  /**
   * Records that an operation of the transaction's callback has failed. If an earlier insert was buffered and is still
   * unconfirmed, the callback must run again without buffering, because that insert might have thrown first.
   * @returns the error to report, which may be an earlier error
   */
  failStep(error: unknown, reachedCallback = false): unknown {
    if (
      this.#writes.isSpeculative &&
      isCausedByFunction(error) &&
      !(error instanceof DeferralFailed)
    )
      this.fail(new DeferralFailed(), reachedCallback);
    return this.fail(error, reachedCallback);
  }

  /**
   * Marks the transaction as failed, and returns the error to report. That is usually the first error. But if the
   * transaction's callback has received the first error and then throws another, the callback's error is reported.
   */
  fail(error: unknown, reachedCallback = false): unknown {
    this.failure ??= { error, wasTold: reachedCallback };
    const firstError = this.failure.error;
    if (!isCausedByFunction(firstError)) return firstError;
    if (error instanceof BookkeepingError) return error;
    return this.failure.wasTold && !(firstError instanceof DeferralFailed)
      ? error
      : firstError;
  }

  throwFailure(): void {
    if (!this.failure) return;
    const { error, wasTold: reachedCallback } = this.failure;
    if (
      reachedCallback &&
      isDuplicateKey(error) &&
      !error.message.endsWith(CAUGHT_DUPLICATE_HINT)
    )
      error.message += CAUGHT_DUPLICATE_HINT;
    throw error;
  }
}
