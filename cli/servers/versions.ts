/** The versions of the servers, and how to compare them. */

/**
 * The current patch version of each series, raised before every release. Downloads that are behind are replaced, and
 * `doctor` names servers that are. The first is the series of new data.
 */
export const CURRENT = {
  MongoDB: ["8.0.23", "7.0.34"],
  RabbitMQ: ["4.2.5"],
  Erlang: ["27.3.4"],
} as const;

export type Program = keyof typeof CURRENT;

/** Major and minor version, such as `4.2`. */
export const seriesOf = (version: string): string | undefined =>
  /^\d+\.\d+/.exec(version)?.[0];

export const getDefaultSeries = (program: Program): string =>
  seriesOf(CURRENT[program][0]) as string;

/** Ignores what follows the numbers, such as `-rc.1`. */
export function isLater(version: string, than: string): boolean {
  const numbers = (text: string): string => /^[\d.]*/.exec(text)?.[0] ?? "";
  return numbers(version).localeCompare(numbers(than), "en", { numeric: true }) > 0;
}

/** @returns the current version of the same series, if this one is behind it */
export const findPatch = (program: Program, version: string): string | undefined =>
  CURRENT[program].find(
    (current) => seriesOf(current) === seriesOf(version) && isLater(current, version),
  );
