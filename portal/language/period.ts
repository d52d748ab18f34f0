/**
 * Helpers for calendar days. URLs name a day as `2027-03-01` and a period as `2027-03-01/2027-03-07`, while the API
 * takes timestamps.
 */
import { toInstant } from "../marketplace/wall-clock.ts";
import type { Period } from "./format-period.ts";

/** Builds a day such as `2027-03-01`. Values out of range roll over, so day 0 is the last day of the previous month. */
const buildDay = (year: number, month: number, date: number): string =>
  new Date(Date.UTC(year, month - 1, date)).toISOString().slice(0, 10);
export const splitDay = (text: string): [number, number, number] =>
  text.split("-").map(Number) as [number, number, number];

/** Returns the day of an instant in a time zone, such as `2027-03-01`. The Swedish locale produces this format. */
export const toLocalDay = (
  instant: string | number,
  timeZone: string | undefined,
): string => new Date(instant).toLocaleDateString("sv-SE", timeZone ? { timeZone } : {});

export const getToday = (timeZone: string | undefined): string =>
  toLocalDay(Date.now(), timeZone);

export function addDays(day: string, days: number): string {
  const [year, month, date] = splitDay(day);
  return buildDay(year, month, date + days);
}

export function firstOfMonth(day: string, monthsLater = 0): string {
  const [year, month] = splitDay(day);
  return buildDay(year, month + monthsLater, 1);
}

/** Returns the text if it is a valid day such as `2027-03-01`, and undefined otherwise. */
export const parseDay = (text = ""): string | undefined =>
  /^2\d{3}-\d\d-\d\d$/.test(text) && addDays(text, 0) === text ? text : undefined;

export function parsePeriod(text = ""): Period | undefined {
  const [from, to] = text.split("/").map(parseDay);
  return from && to ? { from, to } : undefined;
}

/**
 * Converts a period of days to two timestamps: the start of its first day and the end of its last day, in the given
 * time zone.
 */
export const toInstants = (
  { from, to }: Period,
  timeZone: string | undefined,
): Period => ({
  from: toInstant(from, "00:00", timeZone),
  to: toInstant(addDays(to, 1), "00:00", timeZone),
});
