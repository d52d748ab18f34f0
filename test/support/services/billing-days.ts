import { DAY_MS } from "#backbone/basics";
import type { TestClock } from "#harness/clock";

/**
 * Advances the clock to the next noon in UTC. The building then has the same date as UTC, and no test crosses midnight.
 * @returns a function that gives the date a number of days from the clock's current date
 */
export async function startAtNoon(clock: TestClock): Promise<(days?: number) => string> {
  await clock.advance(DAY_MS - ((+clock() + DAY_MS / 2) % DAY_MS));
  return (days = 0) => new Date(+clock() + days * DAY_MS).toISOString().slice(0, 10);
}
