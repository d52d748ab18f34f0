/** Finds code that still uses a transaction when its function returns, as `forEach(async …)` does. */
import { inTime } from "../util/time/in-time.ts";
import { Operation } from "./operation.ts";

/** How long code that the function has not awaited may go on, in milliseconds. */
const STRAY_MS = 1_000;

/** Resolves when all code has run that waits for nothing but settled promises. */
export const settlePromises = (): Promise<void> =>
  new Promise((resolve) => process.nextTick(resolve));

export class StrayWork {
  /** The operations that have not ended. */
  readonly pending = new Set<Operation<unknown>>();
  readonly #tracked = new Set<Promise<unknown>>();

  /** An operation that nobody waits for does not count, because no code follows it. */
  get exists(): boolean {
    return this.#tracked.size > 0 || [...this.pending].some(({ isAwaited }) => isAwaited);
  }

  /** @param onUnheard gets the error of work that nobody waits for */
  track<T>(work: Promise<T>, onUnheard: (error: unknown) => void): Promise<T> {
    const operation = new Operation<T>((resolve) => resolve(work));
    operation.markHandled();
    const ended: Promise<unknown> = work
      .catch(async (error: unknown) => {
        // An `await` takes a moment to subscribe.
        if (!operation.isAwaited) await Promise.resolve();
        if (!operation.isAwaited) onUnheard(error);
      })
      .then(() => this.#tracked.delete(ended));
    this.#tracked.add(ended);
    return operation;
  }

  /** Gives the work a moment to end. @param idle resolves when no command is on its way */
  async drain(idle: () => Promise<void>): Promise<void> {
    const deadline = performance.now() + STRAY_MS;
    while (this.pending.size + this.#tracked.size > 0 && performance.now() < deadline) {
      await idle();
      await inTime(STRAY_MS, Promise.all(this.#tracked), Error).catch(() => {});
      await settlePromises();
    }
  }
}
