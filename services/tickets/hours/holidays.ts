/** Provides the public holidays of a country and region. They are computed in a worker thread, and cached. */
import { inWorker } from "#shared/workers/pool";
import type {
  Holiday,
  HolidayRegion,
  holidaysIn,
  unknownPart,
} from "./holiday-calendars.ts";

const WORKER_URL = new URL("./holiday-calendars.ts", import.meta.url);
const computeHolidays = inWorker<typeof holidaysIn>(WORKER_URL, "holidaysIn");

/**
 * Resolves with "country" or "region" if no holiday calendar exists for that value, or with undefined if both are
 * known.
 */
export const findUnknownRegionField = inWorker<typeof unknownPart>(
  WORKER_URL,
  "unknownPart",
);

const cache = new Map<string, readonly Holiday[]>();

/**
 * Returns the statutory public holidays of a year that last a whole day. Observances, bank holidays and school holidays
 * are left out.
 */
export async function loadHolidays(
  { country, region = "" }: HolidayRegion,
  year: number,
): Promise<readonly Holiday[]> {
  const key = `${country}-${region}-${year}`;
  const cachedHolidays = cache.get(key);
  if (cachedHolidays) return cachedHolidays;
  const holidays = await computeHolidays({ country, region }, year);
  cache.set(key, holidays);
  return holidays;
}
