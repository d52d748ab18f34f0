/** A sleep that can be interrupted. `wake()` ends all waits that are in progress, and has no effect on later waits. */
export class Pause {
  readonly #waiters = new Set<() => void>();

  /**
   * Resolves after `ms` milliseconds, or earlier if `wake()` is called. Without `ms`, it waits until `wake()` is
   * called.
   */
  wait(ms?: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = ms === undefined ? undefined : setTimeout(() => finishWait(), ms);
      const finishWait = (): void => {
        clearTimeout(timer);
        this.#waiters.delete(finishWait);
        resolve();
      };
      this.#waiters.add(finishWait);
    });
  }

  wake(): void {
    for (const finishWait of this.#waiters) finishWait();
  }
}
