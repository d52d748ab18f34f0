/** Public holidays by country and region. */
import { inWorker } from "#shared/workers/pool";
import type { Holiday, holidaysIn, Place, unknownPart } from "./holiday-calendars.ts";

const CALENDARS = new URL("./holiday-calendars.ts", import.meta.url);
const calculate = inWorker<typeof holidaysIn>(CALENDARS, "holidaysIn");

/** Whether a calendar exists for the country and region. */
export const knowsHolidays = inWorker<typeof unknownPart>(CALENDARS, "unknownPart");

const kept = new Map<string, readonly Holiday[]>();

/** Whole-day statutory holidays, without observances and holidays of banks or schools. */
export async function holidaysOf(
  { country, region = "" }: Place,
  year: number,
): Promise<readonly Holiday[]> {
  const key = `${country}-${region}-${year}`;
  const known = kept.get(key);
  if (known) return known;
  const found = await calculate({ country, region }, year);
  kept.set(key, found);
  return found;
}
