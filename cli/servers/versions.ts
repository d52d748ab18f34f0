/** The versions of the servers, and how to compare them. */

/**
 * The patch version of each series that the tests run on, and that conda-forge therefore has. Downloads that are behind
 * are replaced. The first is the series of new data.
 */
export const TESTED = {
  MongoDB: ["8.0.23", "7.0.34"],
  RabbitMQ: ["4.2.5"],
  Erlang: ["27.3.4"],
} as const;

export type Program = keyof typeof TESTED;

type Versions = Readonly<Record<Program, readonly string[]>>;

/** The latest that their makers have released. `doctor` names servers that are behind, but no start looks for these. */
export const LATEST: Versions = {
  ...TESTED,
  MongoDB: ["8.0.38", "7.0.37"],
  RabbitMQ: ["4.2.9", "4.3.5"],
};

/** Major and minor version, such as `4.2`. */
export const seriesOf = (version: string): string | undefined =>
  /^\d+\.\d+/.exec(version)?.[0];

export const getDefaultSeries = (program: Program): string =>
  seriesOf(TESTED[program][0]) as string;

/** Ignores what follows the numbers, such as `-rc.1`. */
export function isLater(version: string, than: string): boolean {
  const numbers = (text: string): string => /^[\d.]*/.exec(text)?.[0] ?? "";
  return numbers(version).localeCompare(numbers(than), "en", { numeric: true }) > 0;
}

/** @returns the known version of the same series, if this one is behind it */
export const findPatch = (
  program: Program,
  version: string,
  known: Versions = TESTED,
): string | undefined =>
  known[program].find(
    (patch) => seriesOf(patch) === seriesOf(version) && isLater(patch, version),
  );
