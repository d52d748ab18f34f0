/** Formats dates and amounts of money in the user's locale. */
import { formatPeriod, type Period } from "./format-period.ts";
import { dateLocale, locale } from "./language.ts";

const formatDate = (
  isoDate: string,
  options: Intl.DateTimeFormatOptions,
  timeZone?: string,
) =>
  new Date(isoDate).toLocaleString(dateLocale(), {
    ...options,
    ...(timeZone && { timeZone }),
  });

/**
 * Formats a date without its time.
 * @param isoDate a day (`2027-03-01`) or a timestamp; `timeZone` applies only to a timestamp
 */
export const formatDay = (isoDate: string, timeZone?: string): string =>
  formatDate(isoDate, { dateStyle: "medium" }, isoDate.includes("T") ? timeZone : "UTC");

/**
 * Formats the chosen parts of a day, such as its weekday.
 * @param date a day such as `2027-03-01`
 */
export const formatDayParts = (date: string, parts: Intl.DateTimeFormatOptions): string =>
  formatDate(date, parts, "UTC");

/**
 * Appends the name of the browser's time zone, such as "GMT+2", to a time that was formatted without `timeZone`. For
 * example, the building's time zone is unknown to somebody who has moved out.
 */
export function labelZone(
  text: string,
  isoDate: string,
  timeZone: string | undefined,
): string {
  if (timeZone) return text;
  const parts = new Intl.DateTimeFormat(dateLocale(), {
    timeZoneName: "short",
  }).formatToParts(new Date(isoDate));
  return `${text} ${parts.find(({ type }) => type === "timeZoneName")?.value}`;
}

export const formatTime = (isoDate: string, timeZone?: string): string =>
  labelZone(formatDate(isoDate, { timeStyle: "short" }, timeZone), isoDate, timeZone);

export const formatDateTime = (isoDate: string, timeZone?: string): string =>
  labelZone(
    formatDate(isoDate, { dateStyle: "medium", timeStyle: "short" }, timeZone),
    isoDate,
    timeZone,
  );

/**
 * Appends the billing period to an invoice's text: "Service charge · March 2027". Without it, all invoices of a
 * recurring fee would look the same.
 */
export const appendPeriod = (
  text: string | undefined,
  period: Period | null | undefined,
): string =>
  [text, period && formatPeriod(period, dateLocale())].filter(Boolean).join(" · ");

/**
 * Formats a time relative to now, such as "5 minutes ago" or "in 3 hours". A time that is seven or more days away is
 * shown as a date.
 */
export function formatTimeAgo(isoDate: string): string {
  const minutes = Math.trunc((Date.parse(isoDate) - Date.now()) / 60_000);
  const formatter = new Intl.RelativeTimeFormat(locale(), { numeric: "auto" });
  if (minutes === 0) return formatter.format(0, "second");
  if (Math.abs(minutes) < 60) return formatter.format(minutes, "minute");
  if (Math.abs(minutes) < 24 * 60)
    return formatter.format(Math.trunc(minutes / 60), "hour");
  const startOfDay = (date: Date): number => date.setHours(0, 0, 0, 0);
  const days = Math.round(
    (startOfDay(new Date(isoDate)) - startOfDay(new Date())) / 86_400_000,
  );
  return Math.abs(days) < 7 ? formatter.format(days, "day") : formatDay(isoDate);
}

const currencyFormat = (currency: string): Intl.NumberFormat =>
  new Intl.NumberFormat(locale(), { style: "currency", currency });

export const getCurrencyDecimals = (currency: string): number =>
  currencyFormat(currency).resolvedOptions().maximumFractionDigits ?? 2;

/**
 * Formats an amount with its currency.
 * @param amount the amount in minor units, such as cents
 */
export const formatMoney = (amount: number, currency: string): string =>
  currencyFormat(currency).format(amount / 10 ** getCurrencyDecimals(currency));

/**
 * Converts the value of a `CurrencyField` to minor units: "12.5" euros become 1250. The value has a decimal point in
 * every language.
 */
export const toMinorUnits = (value: string, currency: string): number =>
  Math.round(Number(`${value}e${getCurrencyDecimals(currency)}`));
