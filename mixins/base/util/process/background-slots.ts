/**
 * Limits how many background transactions run at the same time, so that a CPU core stays free for requests. A
 * transaction that has to wait for a slot collects more work in the meantime, and measurements show that a larger batch
 * costs little more. Each process has one instance.
 */
import { availableParallelism } from "node:os";

/** The longest wait for a slot. After it the work starts anyway, because the service that holds a slot may be hanging. */
export const MAX_SLOT_WAIT_MS = 200;

type Waiter = (hasTimedOut: boolean) => void;

export class BackgroundSlots {
  readonly #slotCount: number;
  readonly #maxWaitMs: number;
  #running = 0;
  readonly #waiters = new Map<Waiter, NodeJS.Timeout>();

  /** @param slotCount by default one less than the number of CPU cores, which leaves a core for requests */
  constructor(
    slotCount = Math.max(1, availableParallelism() - 1),
    maxWaitMs = MAX_SLOT_WAIT_MS,
  ) {
    this.#slotCount = slotCount;
    this.#maxWaitMs = maxWaitMs;
  }

  /** Whether all slots are in use. */
  get taken(): boolean {
    return this.#running >= this.#slotCount;
  }

  /**
   * Takes a slot immediately, even if all slots are in use.
   * @returns a function that releases the slot, which must be called exactly once
   */
  begin(): () => void {
    this.#running++;
    return () => {
      this.#running--;
      for (const waiter of [...this.#waiters.keys()]) {
        if (this.taken) return;
        this.#wake(waiter, false);
      }
    };
  }

  /**
   * Calls `waiter` once, as soon as a slot is free or the maximum wait has passed. Waiters are called in the order of
   * their arrival.
   */
  wait(waiter: Waiter): void {
    if (this.#waiters.has(waiter)) return;
    const timer = setTimeout(() => this.#wake(waiter, true), this.#maxWaitMs);
    this.#waiters.set(waiter, timer);
  }

  /**
   * Waits for a free slot and takes it. After the maximum wait, it takes a slot even if all are in use.
   * @returns a function that releases the slot
   */
  take(): Promise<() => void> {
    if (!this.taken) return Promise.resolve(this.begin());
    return new Promise((resolve) => this.wait(() => resolve(this.begin())));
  }

  #wake(waiter: Waiter, hasTimedOut: boolean): void {
    clearTimeout(this.#waiters.get(waiter));
    this.#waiters.delete(waiter);
    waiter(hasTimedOut);
  }
}
