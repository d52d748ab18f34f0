import { DAY_MS } from "#backbone/basics";
import type { TestClock } from "../../../proof/world/clock.ts";

/**
 * Moves the clock to the next noon, when the day in UTC is also the building's, and no test runs over midnight.
 * @returns a function for the day that lies so many days from the clock's
 */
export async function startAtNoon(clock: TestClock): Promise<(days?: number) => string> {
  await clock.advance(DAY_MS - ((+clock() + DAY_MS / 2) % DAY_MS));
  return (days = 0) => new Date(+clock() + days * DAY_MS).toISOString().slice(0, 10);
}
