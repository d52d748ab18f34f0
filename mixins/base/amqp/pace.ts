/**
 * Adapts the confirm timeout and the number of unconfirmed messages to a slow RabbitMQ, so that the same messages are
 * not resent for ever. Every confirm restarts the timeout. After a timeout, the next channel gets twice the time and a
 * quarter of the messages. All times are milliseconds on the monotonic clock.
 */
import { backOff } from "../util/time/back-off.ts";

const MAX_TIMEOUT_MS = 60_000;

export class PublishPacer {
  readonly #initialTimeoutMs: number;
  #lastProgressAt = 0;
  #timeoutsInARow = 0;
  #maxUnconfirmed = Number.POSITIVE_INFINITY;

  /** @param timeoutMs how long to wait for a confirm before the first timeout */
  constructor(timeoutMs: number) {
    this.#initialTimeoutMs = timeoutMs;
  }

  /** The current maximum number of unconfirmed messages on the channel. */
  get limit(): number {
    return this.#maxUnconfirmed;
  }
  get timeoutMs(): number {
    return Math.max(
      this.#initialTimeoutMs,
      backOff(this.#timeoutsInARow, this.#initialTimeoutMs, MAX_TIMEOUT_MS),
    );
  }

  /**
   * Restarts the confirm timeout. Call it when no message is waiting for a confirm, and while RabbitMQ is blocked or
   * disconnected.
   */
  restartTimeout(now: number): void {
    this.#lastProgressAt = now;
  }

  onConfirm(now: number): void {
    this.#lastProgressAt = now;
    this.#timeoutsInARow = 0;
    // Each confirm allows one more unconfirmed message. So the limit doubles whenever all outstanding messages are
    // confirmed, as in TCP slow start.
    this.#maxUnconfirmed += 1;
  }

  isOverdue(now: number, timeoutMs = this.timeoutMs): boolean {
    return now - this.#lastProgressAt > timeoutMs;
  }

  /**
   * Call it when a channel is replaced because its confirms have timed out.
   * @param sentCount the number of unconfirmed messages on that channel
   */
  onTimeout(sentCount: number): void {
    this.#timeoutsInARow += 1;
    this.#maxUnconfirmed = Math.max(1, Math.floor(sentCount / 4));
  }
}
