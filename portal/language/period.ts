/** Days of a building, as addresses name them (`2027-03-01`, `2027-03-01/2027-03-07`), and as the API takes them. */
import { instant } from "../marketplace/wall-clock.ts";
import type { Period } from "./format-period.ts";

/** Months and days beyond their range are carried over, so day 0 is the last of the month before. */
const dayAt = (year: number, month: number, date: number): string =>
  new Date(Date.UTC(year, month - 1, date)).toISOString().slice(0, 10);
export const partsOf = (text: string): [number, number, number] =>
  text.split("-").map(Number) as [number, number, number];

export function daysLater(from: string, days: number): string {
  const [year, month, date] = partsOf(from);
  return dayAt(year, month, date + days);
}

export function firstOfMonth(from: string, monthsLater = 0): string {
  const [year, month] = partsOf(from);
  return dayAt(year, month + monthsLater, 1);
}

/** undefined: somebody has made it up. */
export const parseDay = (text = ""): string | undefined =>
  /^2\d{3}-\d\d-\d\d$/.test(text) && daysLater(text, 0) === text ? text : undefined;

export function parsePeriod(text = ""): Period | undefined {
  const [from, to] = text.split("/").map(parseDay);
  return from && to ? { from, to } : undefined;
}

/** From the start of its first day to the end of its last. */
export const toInstants = (
  { from, to }: Period,
  timeZone: string | undefined,
): Period => ({
  from: instant(from, "00:00", timeZone),
  to: instant(daysLater(to, 1), "00:00", timeZone),
});
