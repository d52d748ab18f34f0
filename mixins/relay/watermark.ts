/**
 * One change event in the `Watermark`'s linked list. `done` is true once the result of publishing the event's row is
 * stored, or if the event needs no publishing.
 */
export interface WatermarkEntry<T> {
  readonly token: T;
  /** The event's position in the change stream, counted from 0. */
  readonly index: number;
  done: boolean;
  previous: WatermarkEntry<T> | undefined;
  next: WatermarkEntry<T> | undefined;
}

/**
 * Tracks the watermark: the latest change event that is finished together with all events before it. If the process
 * crashes, resuming from that event's token loses nothing. Events finish out of order. Adjacent finished entries are
 * merged, so that one unfinished event does not make the list grow.
 */
export class Watermark<T> {
  #head: WatermarkEntry<T> | undefined;
  #tail: WatermarkEntry<T> | undefined;
  #finishedToken: T | undefined;
  #addedCount = 0;

  /**
   * Adds an unfinished event. Call it in the order of the change stream.
   * @returns the entry to pass to `done` when the event is finished
   */
  add(token: T): WatermarkEntry<T> {
    const entry: WatermarkEntry<T> = {
      token,
      index: this.#addedCount++,
      done: false,
      previous: this.#tail,
      next: undefined,
    };
    if (this.#tail) this.#tail.next = entry;
    else this.#head = entry;
    this.#tail = entry;
    return entry;
  }

  done(entry: WatermarkEntry<T>): void {
    if (entry.done) return;
    entry.done = true;
    if (entry.previous?.done) this.#remove(entry.previous);
    if (entry.next?.done) this.#remove(entry);
    while (this.#head?.done) {
      this.#finishedToken = this.#head.token;
      this.#remove(this.#head);
    }
  }

  isLast(entry: WatermarkEntry<T>): boolean {
    return entry === this.#tail;
  }

  /** The resume token up to which all change events are finished, or undefined if the first event is not finished yet. */
  get token(): T | undefined {
    return this.#finishedToken;
  }

  /**
   * The number of events from the oldest unfinished event to the latest one added, including the finished events in
   * between.
   */
  get pending(): number {
    return this.#head ? this.#addedCount - this.#head.index : 0;
  }

  #remove(entry: WatermarkEntry<T>): void {
    if (entry.previous) entry.previous.next = entry.next;
    else this.#head = entry.next;
    if (entry.next) entry.next.previous = entry.previous;
    else this.#tail = entry.previous;
  }
}
