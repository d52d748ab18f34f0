/** Formats words, times and amounts in a language. Pure. */
import { DateTime } from "luxon";
import { formatCurrency, type Money } from "#shared/money";

/** Joins paragraphs, omitting empty ones. */
export const lines = (...parts: (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join("\n\n");

export const sentence = (title: string): string =>
  /[.!?…]$/.test(title) ? title : `${title}.`;

/** Formats a time in the person's time zone. */
export const moment =
  (locale: string, day: string) =>
  (time: string, timeZone: string): string => {
    const at = DateTime.fromISO(time, { zone: timeZone }).setLocale(locale);
    return at.isValid ? at.toFormat(`${day}, HH:mm`) : time;
  };

/** Formats a date of the building's calendar. */
export const date =
  (locale: string, day: string) =>
  (time: string, timeZone: string): string => {
    const at = DateTime.fromISO(time, { zone: timeZone }).setLocale(locale);
    return at.isValid ? at.toFormat(day) : time;
  };

/** In ISO 8601, shown in the building's time zone. */
export interface Span {
  startsAt: string;
  endsAt: string;
  timeZone: string;
  /** The reader's time zone, set when the text is rendered. */
  readerZone?: string;
}

/**
 * Formats a period in the building's time zone, and in the reader's if it differs there. The second date appears only
 * if it differs from the first.
 * @param yours "your time"
 */
export const slot = (locale: string, day: string, yours: string) => {
  const on = ({ startsAt, endsAt }: Span, zone: string): string => {
    const [from, to] = [startsAt, endsAt].map((time) =>
      DateTime.fromISO(time, { zone }).setLocale(locale),
    );
    if (!from?.isValid || !to?.isValid) return `${startsAt} – ${endsAt}`;
    if (to.equals(from)) return from.toFormat(`${day}, HH:mm`);
    const end = to.hasSame(from, "day") ? "HH:mm" : `${day}, HH:mm`;
    return `${from.toFormat(`${day}, HH:mm`)} – ${to.toFormat(end)}`;
  };
  return (span: Span): string => {
    const house = on(span, span.timeZone);
    const own = span.readerZone === undefined ? house : on(span, span.readerZone);
    return own === house ? house : `${house} (${yours}: ${own})`;
  };
};

export const money =
  (locale: string) =>
  (sum: Money): string =>
    formatCurrency(locale, sum);
