/** A wait that can be ended early. `wake` ends all current waits, but no later ones. */
export class Pause {
  readonly #ends = new Set<() => void>();

  /** Resolves after `ms` or at `wake`. Without `ms`, only at `wake`. */
  wait(ms?: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = ms === undefined ? undefined : setTimeout(() => end(), ms);
      const end = (): void => {
        clearTimeout(timer);
        this.#ends.delete(end);
        resolve();
      };
      this.#ends.add(end);
    });
  }

  wake(): void {
    for (const end of this.#ends) end();
  }
}
