/** Stores a building's service hours and targets, and builds the calendar by which its tickets' deadlines are counted. */

import type { Db } from "mongodb";
import { DAY_MS } from "#backbone/basics";
import type { BusinessHours, Calendar, OpeningHours } from "#shared/business-time";
import { isValidDay } from "#shared/days";
import { declareCollection } from "#shared/mongo/collection";
import { DEFAULT_TARGET_HOURS, type ServiceLevel } from "../sla.ts";
import type { Holiday } from "./holiday-calendars.ts";
import { loadHolidays } from "./holidays.ts";
import type { ServiceSettings } from "./schemas.ts";

export interface ServiceSettingsDoc extends ServiceSettings {
  /** The id of the building. */
  _id: string;
  version: number;
}
export const SERVICE_SETTINGS = "services";
export const serviceSettings = declareCollection<ServiceSettingsDoc>(SERVICE_SETTINGS);

export const buildDefaultSettings = (buildingId: string): ServiceSettingsDoc => ({
  _id: buildingId,
  version: 0,
  week: null,
  holidays: null,
  days: [],
  targets: null,
  escalation: [],
});
export const loadServiceSettings = async (
  db: Db,
  buildingId: string,
): Promise<ServiceSettingsDoc> =>
  (await serviceSettings(db).findOne({ _id: buildingId })) ??
  buildDefaultSettings(buildingId);

/**
 * How many days ahead a ticket's copy of the calendar lists holidays and special days. If the ticket stays open longer,
 * later days are added only when its deadlines are next recalculated.
 */
const CALENDAR_DAYS_AHEAD = 400;
const toIsoDate = (timeMs: number): string => new Date(timeMs).toISOString().slice(0, 10);

interface SpecialDay extends Holiday {
  hours: readonly OpeningHours[];
}

/**
 * Returns the public holidays and the building's custom days from yesterday to 400 days ahead, sorted by date. If both
 * fall on the same date, the custom day wins.
 */
export async function listSpecialDays(
  { holidays, days }: ServiceSettings,
  now: Date,
): Promise<SpecialDay[]> {
  const [from, to] = [
    now.getTime() - DAY_MS,
    now.getTime() + CALENDAR_DAYS_AHEAD * DAY_MS,
  ].map(toIsoDate) as [string, string];
  const [firstYear, lastYear] = [from, to].map((date) => Number(date.slice(0, 4))) as [
    number,
    number,
  ];
  const years = Array.from(
    { length: lastYear - firstYear + 1 },
    (_, index) => firstYear + index,
  );
  const publicHolidays = holidays
    ? (await Promise.all(years.map((year) => loadHolidays(holidays, year)))).flat()
    : [];
  const customDays = days.flatMap(({ date, yearly = false, hours, note = "" }) =>
    (yearly ? years.map((year) => `${year}${date.slice(4)}`) : [date]).map((day) => ({
      date: day,
      name: note,
      hours,
    })),
  );
  const daysInRange = [
    ...publicHolidays.map((holiday) => ({ ...holiday, hours: [] })),
    ...customDays,
  ].filter(
    // The validity check drops a yearly 29 February in years that are not leap years.
    ({ date }) => date >= from && date <= to && isValidDay(date),
  );
  return [...new Map(daysInRange.map((day) => [day.date, day])).values()].sort((a, b) =>
    a.date < b.date ? -1 : 1,
  );
}

/**
 * Builds the calendar of service hours by which a ticket's deadlines are counted.
 * @param building the building's time zone and business hours, from the `residency` service
 */
export async function buildCalendar(
  settings: ServiceSettings,
  building: { timeZone: string; businessHours: BusinessHours },
  now: Date,
): Promise<Calendar> {
  const days = await listSpecialDays(settings, now);
  const hoursBySpecialDay = Object.fromEntries(
    days.map(({ date, hours }) => [date, hours]),
  );
  return {
    timeZone: building.timeZone,
    hours: building.businessHours,
    ...(settings.week && { week: settings.week }),
    ...(days.length > 0 && { special: hoursBySpecialDay }),
  };
}

export const getTargets = ({ targets }: ServiceSettings): ServiceLevel["targets"] =>
  targets ?? DEFAULT_TARGET_HOURS;
