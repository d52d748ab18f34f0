/**
 * Decides how much to send at once and how long to wait for a silent broker. A slow broker must not receive the same
 * messages again and again. Therefore every confirm counts as progress, and after each channel without any, the next
 * one gets twice the time and a quarter of the messages. Times are monotonic milliseconds.
 */
import { backOff } from "../util/time/back-off.ts";

const LONGEST_MS = 60_000;

export class Pace {
  readonly #timeoutMs: number;
  #progressAt = 0;
  #fruitless = 0;
  #limit = Number.POSITIVE_INFINITY;

  /** @param timeoutMs how long the broker may be silent at first */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Maximum number of unconfirmed messages. */
  get limit(): number {
    return this.#limit;
  }
  get timeoutMs(): number {
    return Math.max(
      this.#timeoutMs,
      backOff(this.#fruitless, this.#timeoutMs, LONGEST_MS),
    );
  }

  /**
   * Starts the timeout: a channel was opened, the first message was sent, or the broker was unable to respond until
   * now.
   */
  begin(now: number): void {
    this.#progressAt = now;
  }

  confirmed(now: number): void {
    this.#progressAt = now;
    this.#fruitless = 0;
    // The limit doubles with every round of confirms.
    this.#limit += 1;
  }

  isOverdue(now: number, timeoutMs = this.timeoutMs): boolean {
    return now - this.#progressAt > timeoutMs;
  }

  /** A channel was abandoned because the broker was silent. @param sent number of messages on it */
  gaveUp(sent: number): void {
    this.#fruitless += 1;
    this.#limit = Math.max(1, Math.floor(sent / 4));
  }
}
