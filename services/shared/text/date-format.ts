/** Writes days and times as a language does. */

const DAY = { year: "numeric", month: "short", day: "numeric" } as const;
const TIME = { hour: "numeric", minute: "numeric" } as const;
const STYLES = {
  day: DAY,
  longDay: { ...DAY, month: "long" },
  dayAndTime: { ...DAY, ...TIME },
  time: TIME,
  shortMonth: { month: "short" },
} as const;

/** Creating a format takes about a hundred times as long as using it. */
const formats = new Map<string, Intl.DateTimeFormat>();

export const getDateFormat = (
  locale: string,
  style: keyof typeof STYLES,
  timeZone = "UTC",
): Intl.DateTimeFormat =>
  formats.getOrInsertComputed(
    `${locale} ${style} ${timeZone}`,
    () => new Intl.DateTimeFormat(locale, { ...STYLES[style], timeZone }),
  );

/** Formats a day such as `2026-01-31`, for example as "31 Jan 2026". */
export const formatLocalDay = (day: string, locale: string): string =>
  getDateFormat(locale, "day").format(Date.parse(day));
