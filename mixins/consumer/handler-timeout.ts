/** Enforces the time limit of event handlers. */
import { HandlerTimeoutError } from "../base/util/errors/errors.ts";
import type { EventHandler } from "./handler.ts";

/**
 * The default and the maximum time limit of a handler. It can't be longer, because MongoDB aborts a transaction after a
 * minute.
 */
export const HANDLER_TIMEOUT_MS = 60_000;
/**
 * The time limit of a handler that shares its transaction with other events, which have to wait for it. If the limit is
 * exceeded, the events are retried separately, and no failed attempt is counted.
 */
const SHARED_TIMEOUT_MS = 5_000;

/**
 * If the handlers of one transaction have together run for this long, the transaction is aborted instead of starting
 * the next handler. The limit stays well below the minute after which MongoDB aborts a transaction.
 */
const BATCH_TIMEOUT_MS = 30_000;

/** Aborts the transaction when a handler exceeds its time limit, even if the handler itself never returns. */
export class HandlerTimeout {
  readonly #abortController: AbortController;
  readonly #isShared: boolean;
  readonly #startedAt = performance.now();
  #timer: NodeJS.Timeout | undefined;
  #limitMs = 0;

  constructor(abortController: AbortController, isShared: boolean) {
    this.#abortController = abortController;
    this.#isShared = isShared;
  }

  /** Starts the time limit of the next handler in the transaction. */
  restart({
    timeoutMs = HANDLER_TIMEOUT_MS,
  }: Pick<EventHandler, "timeoutMs"> = {}): void {
    const limitMs = this.#isShared ? Math.min(timeoutMs, SHARED_TIMEOUT_MS) : timeoutMs;
    if (performance.now() - this.#startedAt > BATCH_TIMEOUT_MS) return this.#expire();
    if (limitMs === this.#limitMs) return void this.#timer?.refresh();
    this.stop();
    this.#limitMs = limitMs;
    this.#timer = setTimeout(() => this.#expire(), limitMs).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #expire(): void {
    this.#abortController.abort(
      new HandlerTimeoutError(
        `The handler did not finish within ${this.#limitMs} ms. Give its calls a time limit, or move slow work to a job.`,
      ),
    );
  }
}
