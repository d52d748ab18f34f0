/** The time limit of a handler. */
import { HandlerTimeoutError } from "../util/errors/errors.ts";
import type { EventHandler } from "./handler.ts";

/** The default and the maximum, in milliseconds: MongoDB ends a transaction after a minute. */
export const HANDLER_TIMEOUT_MS = 60_000;
/** In a shared transaction, other events wait for the handler. Passing this limit splits the batch and costs no attempt. */
const SHARED_TIMEOUT_MS = 5_000;

/** All handlers of a shared transaction get this long together, because MongoDB would end it after a minute. */
const BATCH_TIMEOUT_MS = 30_000;

/** Aborts the attempt when a handler's time is up. The transaction then ends, even if the handler never does. */
export class HandlerTimeout {
  readonly #attempt: AbortController;
  readonly #isShared: boolean;
  readonly #since = performance.now();
  #timer: NodeJS.Timeout | undefined;
  #ms = 0;

  constructor(attempt: AbortController, isShared: boolean) {
    this.#attempt = attempt;
    this.#isShared = isShared;
  }

  /** The next handler begins. */
  restart({
    timeoutMs = HANDLER_TIMEOUT_MS,
  }: Pick<EventHandler, "timeoutMs"> = {}): void {
    const ms = this.#isShared ? Math.min(timeoutMs, SHARED_TIMEOUT_MS) : timeoutMs;
    if (performance.now() - this.#since > BATCH_TIMEOUT_MS) return this.#expire();
    if (ms === this.#ms) return void this.#timer?.refresh();
    this.stop();
    this.#ms = ms;
    this.#timer = setTimeout(() => this.#expire(), ms).unref();
  }

  stop(): void {
    clearTimeout(this.#timer);
  }

  #expire(): void {
    this.#attempt.abort(
      new HandlerTimeoutError(
        `The handler did not finish within ${this.#ms} ms. Give its calls a time limit, or move slow work to a job.`,
      ),
    );
  }
}
