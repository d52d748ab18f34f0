/**
 * Keeps a repeated problem from flooding the log. Its message is written the first time, and then once a minute with
 * the number of repetitions.
 */
import { UUID } from "../values/ids.ts";

/** Writes a log message. `repeatCount` is how often the message has occurred since it was last written. */
export type WriteMessage = (repeatCount: number) => void;

interface TrackedMessage {
  repeatCount: number;
  /** Writes the latest occurrence of the message. */
  say: WriteMessage;
}

const REPORT_INTERVAL_MS = 60_000;
/** The maximum number of different messages that are tracked. Any further message is written every time it occurs. */
const MAX_TRACKED_MESSAGES = 1_000;

export class Repeats {
  readonly #everyMs: number;
  readonly #tracked = new Map<string, TrackedMessage>();

  constructor(everyMs = REPORT_INTERVAL_MS) {
    this.#everyMs = everyMs;
  }

  /**
   * Writes a message now, or only counts it if a message with the same key was written within the last minute.
   * @param key the same for all messages that mean the same
   */
  say(key: string, write: WriteMessage): void {
    const entry = this.#tracked.get(key);
    if (entry) {
      entry.repeatCount++;
      entry.say = write;
      return;
    }
    write(0);
    if (this.#tracked.size < MAX_TRACKED_MESSAGES)
      this.#track(key, { repeatCount: 0, say: write });
  }

  #track(key: string, entry: TrackedMessage): void {
    this.#tracked.set(key, entry);
    setTimeout(() => {
      this.#tracked.delete(key);
      if (entry.repeatCount === 0) return;
      entry.say(entry.repeatCount);
      this.#track(key, { repeatCount: 0, say: entry.say });
    }, this.#everyMs).unref();
  }
}

/** Limits a repeated log message to once a minute, for callers that know themselves whether a problem is new. */
export class LogThrottle {
  #lastLoggedAt = Number.NEGATIVE_INFINITY;

  /**
   * Returns whether the message should be logged now.
   * @param isFirst true if the problem has just begun, in which case it is always logged
   */
  isDue(isFirst: boolean): boolean {
    const now = performance.now();
    if (!isFirst && now - this.#lastLoggedAt < REPORT_INTERVAL_MS) return false;
    this.#lastLoggedAt = now;
    return true;
  }
}

/** Returns the suffix that says how often a log message was suppressed, or an empty string if it was not. */
export const formatRepeatCount = (repeatCount: number): string =>
  repeatCount === 0 ? "" : ` (${repeatCount} more times since the last message)`;

const CONTAINS_ID = new RegExp(UUID, "i");
/** Matches the name of a service or queue at the beginning of a log message, such as `shipping: ` or `shipping.q: `. */
const SERVICE_PREFIX = /^[a-z]+(\.[\w.]+)?: /;

/**
 * Returns the key by which repeated log messages are recognised. It ignores the service's name and all numbers, so
 * twelve services that report the same outage count as one message. A message with a UUID is kept whole, because it
 * concerns one particular event or job.
 */
export function toMessageKey(text: string): string {
  return CONTAINS_ID.test(text)
    ? text
    : text.replace(SERVICE_PREFIX, "").replace(/\d+(\.\d+)?/g, "#");
}
