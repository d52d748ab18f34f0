/** Formats paragraphs, times and amounts for a language. */
import { parseLocalTime } from "#shared/days";
import { formatCurrency, type Money } from "#shared/money";
import { getDateFormat } from "#shared/text/date-format";

/** Joins paragraphs, omitting empty ones. */
export const joinParagraphs = (...parts: (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join("\n\n");

export const toSentence = (title: string): string =>
  /[.!?…]$/.test(title) ? title : `${title}.`;

/**
 * Fills in a catalogue's pattern for days. `d` is the day of the month, `LLL` the month's short name, `MMMM` its full
 * name as it is written in a date, and `yyyy` the year.
 */
function formatDay(
  time: Temporal.ZonedDateTime,
  locale: string,
  pattern: string,
): string {
  const monthName = (style: "shortMonth" | "longDay"): string =>
    getDateFormat(locale, style)
      .formatToParts(Date.UTC(2001, time.month - 1))
      .find(({ type }) => type === "month")?.value ?? "";
  return pattern.replace(/\b(d|LLL|MMMM|yyyy)\b/g, (token) => {
    if (token === "d") return String(time.day);
    if (token === "yyyy") return String(time.year);
    return monthName(token === "LLL" ? "shortMonth" : "longDay");
  });
}

const formatClock = (time: Temporal.ZonedDateTime): string =>
  time.toPlainTime().toString({ smallestUnit: "minute" });

const formatTime = (
  time: Temporal.ZonedDateTime,
  locale: string,
  pattern: string,
): string => `${formatDay(time, locale, pattern)}, ${formatClock(time)}`;

/**
 * Returns a function that formats an ISO time as date and time in a given time zone. An invalid time is returned
 * unchanged.
 */
export const createTimeFormatter =
  (locale: string, dayFormat: string) =>
  (time: string, timeZone: string): string => {
    const localTime = parseLocalTime(time, timeZone);
    return localTime ? formatTime(localTime, locale, dayFormat) : time;
  };

/** Returns a function that formats an ISO time as a date in a given time zone. An invalid time is returned unchanged. */
export const createDateFormatter =
  (locale: string, dayFormat: string) =>
  (time: string, timeZone: string): string => {
    const localTime = parseLocalTime(time, timeZone);
    return localTime ? formatDay(localTime, locale, dayFormat) : time;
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
    const [from, to] = [startsAt, endsAt].map((time) => parseLocalTime(time, zone));
    if (!from || !to) return `${startsAt} – ${endsAt}`;
    const start = formatTime(from, locale, dayFormat);
    if (to.equals(from)) return start;
    const isOneDay = to.toPlainDate().equals(from);
    return `${start} – ${isOneDay ? formatClock(to) : formatTime(to, locale, dayFormat)}`;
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
