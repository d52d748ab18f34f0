/** A building's ticket-desk settings, and the resulting calendar. */
import { DateTime } from "luxon";
import type { Db } from "mongodb";
import { DAY_MS } from "#backbone/basics";
import type { BusinessHours, Calendar, OpenSpan } from "#shared/business-time";
import { declareCollection } from "#shared/mongo/collection";
import { type Service, TARGET_H } from "../sla.ts";
import type { Holiday } from "./holiday-calendars.ts";
import { holidaysOf } from "./holidays.ts";
import type { ServiceSettings } from "./schemas.ts";

export interface ServiceDoc extends ServiceSettings {
  /** buildingId */
  _id: string;
  version: number;
}
export const SERVICES = "services";
export const services = declareCollection<ServiceDoc>(SERVICES);

export const usualService = (buildingId: string): ServiceDoc => ({
  _id: buildingId,
  version: 0,
  week: null,
  holidays: null,
  days: [],
  targets: null,
  escalation: [],
});
export const serviceOf = async (db: Db, buildingId: string): Promise<ServiceDoc> =>
  (await services(db).findOne({ _id: buildingId })) ?? usualService(buildingId);

/** How far ahead tickets know special days. For longer open tickets, the next change updates them. */
const DAYS_AHEAD = 400;
const dateOf = (at: number): string => new Date(at).toISOString().slice(0, 10);

interface SpecialDay extends Holiday {
  hours: readonly OpenSpan[];
}

/** From yesterday on, in order. The building's own days take precedence. */
export async function specialDays(
  { holidays, days }: ServiceSettings,
  now: Date,
): Promise<SpecialDay[]> {
  const [from, to] = [now.getTime() - DAY_MS, now.getTime() + DAYS_AHEAD * DAY_MS].map(
    dateOf,
  ) as [string, string];
  const [first, last] = [from, to].map((date) => Number(date.slice(0, 4))) as [
    number,
    number,
  ];
  const years = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  const legal = holidays
    ? (await Promise.all(years.map((year) => holidaysOf(holidays, year)))).flat()
    : [];
  const own = days.flatMap(({ date, yearly = false, hours, note = "" }) =>
    (yearly ? years.map((year) => `${year}${date.slice(4)}`) : [date]).map((day) => ({
      date: day,
      name: note,
      hours,
    })),
  );
  const all = [...legal.map((one) => ({ ...one, hours: [] })), ...own].filter(
    // A yearly 29 February exists only in leap years.
    ({ date }) => date >= from && date <= to && DateTime.fromISO(date).isValid,
  );
  return [...new Map(all.map((day) => [day.date, day])).values()].sort((a, b) =>
    a.date < b.date ? -1 : 1,
  );
}

/** @param base data about the building from residency */
export async function calendarOf(
  settings: ServiceSettings,
  base: { timeZone: string; businessHours: BusinessHours },
  now: Date,
): Promise<Calendar> {
  const days = await specialDays(settings, now);
  const special = Object.fromEntries(days.map(({ date, hours }) => [date, hours]));
  return {
    timeZone: base.timeZone,
    hours: base.businessHours,
    ...(settings.week && { week: settings.week }),
    ...(days.length > 0 && { special }),
  };
}

export const targetsOf = ({ targets }: ServiceSettings): Service["targets"] =>
  targets ?? TARGET_H;
