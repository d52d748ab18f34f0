/**
 * Runs tasks with the same key one after the other within this process. It is for transactions that write to the same
 * document: MongoDB would let one succeed and repeat the others after growing pauses. This only improves speed; other
 * processes still compete.
 */
export class Serial {
  readonly #last = new Map<string, Promise<unknown>>();

  run<R>(key: string, work: () => Promise<R>): Promise<R> {
    const before = this.#last.get(key) ?? Promise.resolve();
    const result = before.then(work, work);
    const settled = result.then(
      () => {},
      () => {},
    );
    this.#last.set(key, settled);
    void settled.then(() => {
      if (this.#last.get(key) === settled) this.#last.delete(key);
    });
    return result;
  }
}
