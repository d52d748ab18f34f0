/** Reports a repeated problem once, then once a minute with the number of repetitions. */
import { UUID } from "../values/ids.ts";

/** Writes the message. `more`: number of repetitions since the last time. */
export type Say = (more: number) => void;

interface Open {
  more: number;
  /** The latest message. */
  say: Say;
}

const EVERY_MS = 60_000;
/** Maximum number of different messages tracked. Further ones are always reported. */
const MOST = 1_000;

export class Repeats {
  readonly #everyMs: number;
  readonly #open = new Map<string, Open>();

  constructor(everyMs = EVERY_MS) {
    this.#everyMs = everyMs;
  }

  /** @param key equal for messages that mean the same */
  say(key: string, say: Say): void {
    const open = this.#open.get(key);
    if (open) {
      open.more++;
      open.say = say;
      return;
    }
    say(0);
    if (this.#open.size < MOST) this.#watch(key, { more: 0, say });
  }

  #watch(key: string, open: Open): void {
    this.#open.set(key, open);
    setTimeout(() => {
      this.#open.delete(key);
      if (open.more === 0) return;
      open.say(open.more);
      this.#watch(key, { more: 0, say: open.say });
    }, this.#everyMs).unref();
  }
}

/** For callers that know whether a problem is new: reports the first occurrence, and repetitions once a minute. */
export class LogThrottle {
  #toldAt = Number.NEGATIVE_INFINITY;

  /** Whether to report it now. @param isFirst first of a series */
  isDue(isFirst: boolean): boolean {
    const now = performance.now();
    if (!isFirst && now - this.#toldAt < EVERY_MS) return false;
    this.#toldAt = now;
    return true;
  }
}

/** Appended to a message that was suppressed in between. */
export const timesMore = (more: number): string =>
  more === 0 ? "" : ` (${more} more times since the last message)`;

const NAMES_ONE = new RegExp(UUID, "i");
/** The service at the beginning of a message: `shipping: `, `shipping.q: `. */
const SPEAKER = /^[a-z]+(\.[\w.]+)?: /;

/**
 * Messages are equal if they differ only in the service or in numbers, for example if twelve services miss the same
 * server. Ids of events and jobs keep them apart.
 */
export function keyOf(text: string): string {
  return NAMES_ONE.test(text)
    ? text
    : text.replace(SPEAKER, "").replace(/\d+(\.\d+)?/g, "#");
}
