/**
 * A bounded first-in, first-out buffer between the change stream and the publisher. It lets the relay fetch the next
 * batch from MongoDB while the current batch waits for RabbitMQ's confirms.
 */
import { Pause } from "../base/util/time/pause.ts";

export class ReadAheadBuffer<T> {
  readonly #limits: { items: number; bytes: number };
  #items: { item: T; bytes: number }[] = [];
  #bytes = 0;
  #closed = false;
  readonly #producerPause = new Pause();
  readonly #consumerPause = new Pause();

  constructor(limits: { items: number; bytes: number }) {
    this.#limits = limits;
  }

  get hasCapacity(): boolean {
    return this.#items.length < this.#limits.items && this.#bytes < this.#limits.bytes;
  }

  get isEmpty(): boolean {
    return this.#items.length === 0;
  }

  /** Resolves when the buffer can take another item, or is closed. Only one producer may call it. */
  async waitForCapacity(): Promise<void> {
    if (!this.hasCapacity && !this.#closed) await this.#producerPause.wait();
  }

  push(item: T, bytes: number): void {
    this.#items.push({ item, bytes });
    this.#bytes += bytes;
    this.#consumerPause.wake();
  }

  take(): T | undefined {
    const entry = this.#items.shift();
    if (!entry) return undefined;
    this.#bytes -= entry.bytes;
    if (this.hasCapacity) this.#producerPause.wake();
    return entry.item;
  }

  /** Resolves when an item is available, or when the buffer is closed. Only one consumer may call it. */
  async waitForItem(): Promise<void> {
    if (this.isEmpty && !this.#closed) await this.#consumerPause.wait();
  }

  /** Drops the remaining items, and wakes the waiting producer and consumer. */
  close(): void {
    this.#closed = true;
    this.#items = [];
    this.#producerPause.wake();
    this.#consumerPause.wake();
  }
}
