/**
 * Runs tasks with the same key one after the other within this process. Use it for transactions that write to the same
 * document. If they ran concurrently, only one would succeed, and the others would be retried after growing pauses. It
 * only improves speed and is not a lock, because other processes can still write at the same time.
 */
export class KeyedQueue {
  readonly #lastTaskByKey = new Map<string, Promise<unknown>>();

  run<R>(key: string, work: () => Promise<R>): Promise<R> {
    const previousTask = this.#lastTaskByKey.get(key) ?? Promise.resolve();
    const result = previousTask.then(work, work);
    const completion = result.then(
      () => {},
      () => {},
    );
    this.#lastTaskByKey.set(key, completion);
    void completion.then(() => {
      if (this.#lastTaskByKey.get(key) === completion) this.#lastTaskByKey.delete(key);
    });
    return result;
  }
}
