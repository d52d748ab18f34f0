/**
 * A bounded, ordered buffer between the change stream and the publisher. The next batch is fetched from MongoDB while
 * the current one waits for confirms; otherwise each side would wait for the other.
 */
import { Pause } from "../util/time/pause.ts";

export class ReadAheadBuffer<T> {
  readonly #limits: { items: number; bytes: number };
  #items: { item: T; bytes: number }[] = [];
  #bytes = 0;
  #closed = false;
  readonly #reader = new Pause();
  readonly #taker = new Pause();

  constructor(limits: { items: number; bytes: number }) {
    this.#limits = limits;
  }

  get hasRoom(): boolean {
    return this.#items.length < this.#limits.items && this.#bytes < this.#limits.bytes;
  }

  get isEmpty(): boolean {
    return this.#items.length === 0;
  }

  /** For the single reader. Resolves when there is room, or when closed. */
  async room(): Promise<void> {
    if (!this.hasRoom && !this.#closed) await this.#reader.wait();
  }

  push(item: T, bytes: number): void {
    this.#items.push({ item, bytes });
    this.#bytes += bytes;
    this.#taker.wake();
  }

  take(): T | undefined {
    const first = this.#items.shift();
    if (!first) return undefined;
    this.#bytes -= first.bytes;
    if (this.hasRoom) this.#reader.wake();
    return first.item;
  }

  /** For the single consumer. Resolves when an item is available, or when closed. */
  async arrival(): Promise<void> {
    if (this.isEmpty && !this.#closed) await this.#taker.wait();
  }

  /** Wakes both sides and drops the remaining items. */
  close(): void {
    this.#closed = true;
    this.#items = [];
    this.#reader.wake();
    this.#taker.wake();
  }
}
