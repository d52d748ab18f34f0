/** Dates and money as the reader writes them. */
import { formatPeriod, type Period } from "./format-period.ts";
import { locale } from "./language.ts";

const write = (at: string, options: Intl.DateTimeFormatOptions, timeZone?: string) =>
  new Date(at).toLocaleString(locale(), { ...options, ...(timeZone && { timeZone }) });

/** @param at a day (`2027-03-01`) or an instant */
export const day = (at: string, timeZone?: string): string =>
  write(at, { dateStyle: "medium" }, at.includes("T") ? timeZone : "UTC");

/** @param date `2027-03-01` */
export const nameDay = (date: string, parts: Intl.DateTimeFormatOptions): string =>
  write(date, parts, "UTC");

export const time = (at: string, timeZone?: string): string =>
  write(at, { timeStyle: "short" }, timeZone);

export const moment = (at: string, timeZone?: string): string =>
  write(at, { dateStyle: "medium", timeStyle: "short" }, timeZone);

/** The invoices of a fee all have the same text, and differ only in their period. */
export const withPeriod = (
  text: string | undefined,
  period: Period | null | undefined,
): string => [text, period && formatPeriod(period, locale())].filter(Boolean).join(" · ");

/** "5 minutes ago", "in 3 hours"; the day, if it is more than a week away. */
export function ago(at: string): string {
  const minutes = Math.trunc((Date.parse(at) - Date.now()) / 60_000);
  const relative = new Intl.RelativeTimeFormat(locale(), { numeric: "auto" });
  if (minutes === 0) return relative.format(0, "second");
  if (Math.abs(minutes) < 60) return relative.format(minutes, "minute");
  if (Math.abs(minutes) < 24 * 60)
    return relative.format(Math.trunc(minutes / 60), "hour");
  const midnight = (of: Date): number => of.setHours(0, 0, 0, 0);
  const days = Math.round((midnight(new Date(at)) - midnight(new Date())) / 86_400_000);
  return Math.abs(days) < 7 ? relative.format(days, "day") : day(at);
}

const currencyFormat = (currency: string): Intl.NumberFormat =>
  new Intl.NumberFormat(locale(), { style: "currency", currency });

export const currencyPlaces = (currency: string): number =>
  currencyFormat(currency).resolvedOptions().maximumFractionDigits ?? 2;

/** @param amount in minor units */
export const money = (amount: number, currency: string): string =>
  currencyFormat(currency).format(amount / 10 ** currencyPlaces(currency));

/** Minor units of the value of a `CurrencyField`, which has a point in every language. */
export const minorUnits = (value: string, currency: string): number =>
  Math.round(Number(`${value}e${currencyPlaces(currency)}`));
