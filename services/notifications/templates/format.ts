/** Formats paragraphs, times and amounts for a language. */
import { DateTime } from "luxon";
import { formatCurrency, type Money } from "#shared/money";

/** Joins paragraphs, omitting empty ones. */
export const joinParagraphs = (...parts: (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join("\n\n");

export const toSentence = (title: string): string =>
  /[.!?…]$/.test(title) ? title : `${title}.`;

/**
 * Returns a function that formats an ISO time as date and time in a given time zone. An invalid time is returned
 * unchanged.
 */
export const createTimeFormatter =
  (locale: string, dayFormat: string) =>
  (time: string, timeZone: string): string => {
    const localTime = DateTime.fromISO(time, { zone: timeZone }).setLocale(locale);
    return localTime.isValid ? localTime.toFormat(`${dayFormat}, HH:mm`) : time;
  };

/** Returns a function that formats an ISO time as a date in a given time zone. An invalid time is returned unchanged. */
export const createDateFormatter =
  (locale: string, dayFormat: string) =>
  (time: string, timeZone: string): string => {
    const localTime = DateTime.fromISO(time, { zone: timeZone }).setLocale(locale);
    return localTime.isValid ? localTime.toFormat(dayFormat) : time;
  };

/** A period of time. `startsAt` and `endsAt` are in ISO 8601, and are shown in `timeZone`, the building's time zone. */
export interface TimeSpan {
  startsAt: string;
  endsAt: string;
  timeZone: string;
  /** The reader's time zone, set when the text is rendered. */
  readerZone?: string;
}

/**
 * Returns a function that formats a period in the building's time zone. If the reader's clock shows other times, these
 * follow in brackets. The end's date appears only if it differs from the start's.
 * @param yourTimeLabel the translation of "your time"
 */
export const createPeriodFormatter = (
  locale: string,
  dayFormat: string,
  yourTimeLabel: string,
) => {
  const formatInZone = ({ startsAt, endsAt }: TimeSpan, zone: string): string => {
    const [from, to] = [startsAt, endsAt].map((time) =>
      DateTime.fromISO(time, { zone }).setLocale(locale),
    );
    if (!from?.isValid || !to?.isValid) return `${startsAt} – ${endsAt}`;
    if (to.equals(from)) return from.toFormat(`${dayFormat}, HH:mm`);
    const endFormat = to.hasSame(from, "day") ? "HH:mm" : `${dayFormat}, HH:mm`;
    return `${from.toFormat(`${dayFormat}, HH:mm`)} – ${to.toFormat(endFormat)}`;
  };
  return (span: TimeSpan): string => {
    const buildingPeriod = formatInZone(span, span.timeZone);
    const readerPeriod =
      span.readerZone === undefined
        ? buildingPeriod
        : formatInZone(span, span.readerZone);
    return readerPeriod === buildingPeriod
      ? buildingPeriod
      : `${buildingPeriod} (${yourTimeLabel}: ${readerPeriod})`;
  };
};

export const createMoneyFormatter =
  (locale: string) =>
  (sum: Money): string =>
    formatCurrency(locale, sum);
