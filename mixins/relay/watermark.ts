/**
 * Tracks how far the change stream is finished: the longest prefix of events that are confirmed AND have their receipt. Resuming
 * from a token up to the watermark loses nothing, whenever the process dies. Finished neighbours are merged, so a single open
 * entry does not cause the list to grow.
 */
export interface Entry<T> {
  readonly token: T;
  /** Its number in the stream. */
  readonly index: number;
  done: boolean;
  previous: Entry<T> | undefined;
  next: Entry<T> | undefined;
}

export class Watermark<T> {
  #head: Entry<T> | undefined;
  #tail: Entry<T> | undefined;
  #passed: T | undefined;
  #added = 0;

  /** Add events in stream order. @returns the entry to pass to `done` */
  add(token: T): Entry<T> {
    const entry: Entry<T> = {
      token,
      index: this.#added++,
      done: false,
      previous: this.#tail,
      next: undefined,
    };
    if (this.#tail) this.#tail.next = entry;
    else this.#head = entry;
    this.#tail = entry;
    return entry;
  }

  done(entry: Entry<T>): void {
    if (entry.done) return;
    entry.done = true;
    if (entry.previous?.done) this.#remove(entry.previous);
    if (entry.next?.done) this.#remove(entry);
    while (this.#head?.done) {
      this.#passed = this.#head.token;
      this.#remove(this.#head);
    }
  }

  isLast(entry: Entry<T>): boolean {
    return entry === this.#tail;
  }

  /** Token of the last event in the finished prefix, if there is one. */
  get token(): T | undefined {
    return this.#passed;
  }

  /** Events read that are not in the finished prefix. */
  get pending(): number {
    return this.#head ? this.#added - this.#head.index : 0;
  }

  #remove(entry: Entry<T>): void {
    if (entry.previous) entry.previous.next = entry.next;
    else this.#head = entry.next;
    if (entry.next) entry.next.previous = entry.previous;
    else this.#tail = entry.previous;
  }
}
