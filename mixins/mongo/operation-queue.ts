/** Runs the operations of a transaction in the order of their calls, one at a time. After a failure, it sends nothing more. */
import { MongoInvalidArgumentError } from "mongodb";
import { BookkeepingError, isDuplicateKey } from "../util/errors/failure.ts";
import { rethrowFromBackbone } from "../util/errors/origin.ts";
import { withTimeout } from "../util/time/in-time.ts";
import {
  DeferralFailed,
  isOfTheWork,
  type WriteBuffer,
} from "./batching/write-buffer.ts";

const CAUGHT =
  ". MongoDB aborts a transaction at a duplicate key, even if the error is caught; remedy: use updateOne with upsert, look first, or catch the error outside of the transaction.";

/** How long code that the function has not awaited may go on, in milliseconds. */
const STRAY_MS = 1_000;

/** Resolves when all code has run that waits for nothing but settled promises. */
export const settlePromises = (): Promise<void> =>
  new Promise((resolve) => process.nextTick(resolve));

/** The result of an operation, which knows whether any code waits for it. */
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

  /** The transaction reports the error, so it must not end the process as an unhandled one. */
  markHandled(): void {
    super.then(undefined, () => {});
  }
}

export class OperationQueue {
  /** Resolves when no command is on its way. */
  idle: Promise<void> = Promise.resolve();
  /** The first failure. `wasTold`: the transaction's function has received this error, and may throw one of its own instead. */
  failure: { readonly error: unknown; readonly wasTold: boolean } | undefined;
  /** The function has received an error that does not end the transaction, so it may have handled it. */
  hasHarmlessError = false;
  readonly #pending = new Set<Operation<unknown>>();
  readonly #tracked = new Set<Promise<unknown>>();
  readonly #writes: WriteBuffer;

  constructor(writes: WriteBuffer) {
    this.#writes = writes;
  }

  /** Whether code waits for an operation, as after `forEach(async …)`. */
  get isAwaited(): boolean {
    return this.#tracked.size > 0 || [...this.#pending].some((one) => one.isAwaited);
  }

  add<T>(command: () => Promise<T>): Promise<T> {
    const operation: Operation<T> = new Operation((resolve, reject) => {
      this.idle = this.idle.then(async () => {
        try {
          this.throwFailure();
          resolve(await command().catch(rethrowFromBackbone));
        } catch (error) {
          const wasTold = operation.isAwaited;
          // The driver has sent nothing then, so a function that handles the error can go on.
          const isHarmless = wasTold && error instanceof MongoInvalidArgumentError;
          if (isHarmless) this.hasHarmlessError = true;
          else this.failStep(error, wasTold);
          operation.markHandled();
          reject(error);
        }
        this.#pending.delete(operation);
      });
    });
    this.#pending.add(operation);
    return operation;
  }

  /** Notes work that leads to operations. If nobody waits for it, its error is that of the transaction. */
  track<T>(work: Promise<T>): Promise<T> {
    const operation = new Operation<T>((resolve) => resolve(work));
    operation.markHandled();
    const ended: Promise<unknown> = work
      .catch(async (error: unknown) => {
        // An `await` takes a moment to subscribe.
        if (!operation.isAwaited) await Promise.resolve();
        if (!operation.isAwaited) this.failStep(error);
      })
      .then(() => this.#tracked.delete(ended));
    this.#tracked.add(ended);
    return operation;
  }

  /** Gives all work a moment to end. */
  async drain(): Promise<void> {
    const deadline = performance.now() + STRAY_MS;
    while (this.#pending.size + this.#tracked.size > 0 && performance.now() < deadline) {
      await this.idle;
      await withTimeout(STRAY_MS, Promise.all(this.#tracked), Error).catch(() => {});
      await settlePromises();
    }
  }

  /**
   * A step of the function has failed. Had a deferred insert been immediate, it might have thrown before that step, so the
   * function must then run again.
   * @returns the error to report, which may be an earlier one
   */
  failStep(error: unknown, wasTold = false): unknown {
    if (
      this.#writes.isSpeculative &&
      isOfTheWork(error) &&
      !(error instanceof DeferralFailed)
    )
      this.fail(new DeferralFailed({ cause: error }), wasTold);
    return this.fail(error, wasTold);
  }

  /** @returns the error to report, which may be an earlier one */
  fail(error: unknown, wasTold = false): unknown {
    this.failure ??= { error, wasTold };
    const first = this.failure.error;
    if (!isOfTheWork(first)) return first;
    if (error instanceof BookkeepingError) return error;
    if (!this.failure.wasTold) return first;
    if (!(first instanceof DeferralFailed)) return error;
    if (!(error instanceof DeferralFailed)) first.cause = error;
    return first;
  }

  throwFailure(): void {
    if (!this.failure) return;
    const { error, wasTold } = this.failure;
    if (wasTold && isDuplicateKey(error) && !error.message.endsWith(CAUGHT))
      error.message += CAUGHT;
    throw error;
  }
}
