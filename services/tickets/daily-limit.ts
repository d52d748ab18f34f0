/**
 * Limits how many tickets and comments one resident or tradesperson can write in a day. Each node counts in memory, so
 * the limit costs no query.
 */
import { DAY_MS, RateLimitedError } from "#backbone/basics";
import { type Actor, isAdmin, isKey, staffBuildingsOf } from "#shared/actor";

export const DAILY_LIMITS = { tickets: 100, comments: 500 } as const;
/** The default of RATE_LIMIT_PER_MINUTE. A higher setting raises the daily limits in proportion. */
const DEFAULT_REQUESTS_PER_MINUTE = 6_000;

export class DailyLimit {
  readonly #factor: number;
  readonly #counts = new Map<string, number>();
  #day = 0;

  /** @param requestsPerMinute the setting RATE_LIMIT_PER_MINUTE, whose value 0 turns the daily limits off too */
  constructor(requestsPerMinute: number) {
    this.#factor =
      requestsPerMinute === 0
        ? Infinity
        : Math.max(1, requestsPerMinute / DEFAULT_REQUESTS_PER_MINUTE);
  }

  /**
   * Counts a new ticket or comment. Staff and API keys have no limit. Don't call it for the report of a danger.
   * @throws RateLimitedError, with the time until midnight (UTC)
   */
  count(kind: keyof typeof DAILY_LIMITS, actor: Actor, now: Date): void {
    if (isKey(actor) || isAdmin(actor) || staffBuildingsOf(actor).length > 0) return;
    const day = Math.floor(now.getTime() / DAY_MS);
    if (day !== this.#day) this.#counts.clear();
    this.#day = day;
    const key = `${kind}/${actor.userId}`;
    const count = this.#counts.get(key) ?? 0;
    const limit = Math.floor(DAILY_LIMITS[kind] * this.#factor);
    if (count >= limit)
      throw new RateLimitedError(`You can write at most ${limit} ${kind} a day.`, {
        retryAfter: ((day + 1) * DAY_MS - now.getTime()) / 1_000,
      });
    this.#counts.set(key, count + 1);
  }
}

declare module "#shared/contract" {
  interface ServiceDeps {
    tickets: { dailyLimit: DailyLimit };
  }
}
