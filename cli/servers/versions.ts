/** The known versions of Node.js, MongoDB, RabbitMQ and Erlang, and functions to compare versions. */

/**
 * The versions that the tests run on, one for each release series (such as 8.0). They are the latest on conda-forge,
 * and older downloads from there are updated to them. A new installation uses the series of the first version in each
 * list.
 */
export const TESTED_VERSIONS = {
  MongoDB: ["8.0.23", "7.0.34"],
  RabbitMQ: ["4.2.5"],
  Erlang: ["27.3.4"],
} as const;

export type Program = keyof typeof TESTED_VERSIONS;

type Versions = Readonly<Record<Program, readonly string[]>>;

/**
 * The latest versions that the vendors have released. `residents doctor` reports servers that are older. Downloads from
 * MongoDB's site use these versions, but conda-forge does not have them.
 */
export const LATEST: Versions = {
  ...TESTED_VERSIONS,
  MongoDB: ["8.0.38", "7.0.45"],
  RabbitMQ: ["4.2.9", "4.3.5"],
};

/** The Node.js that package.json pins, and its release date, which Node.js itself does not report. */
export const BUNDLED_NODE = { version: "26.15.1", releasedOn: "2026-12-18" } as const;

/** Returns a version's release series, which is its major and minor number. For example, `4.2.5` gives `4.2`. */
export const toSeries = (version: string): string | undefined =>
  /^\d+\.\d+/.exec(version)?.[0];

export const getDefaultSeries = (program: Program): string =>
  toSeries(TESTED_VERSIONS[program][0]) as string;

/** Returns whether `version` is later than `otherVersion`. A suffix such as `-rc.1` is ignored. */
export function isLater(version: string, otherVersion: string): boolean {
  const stripSuffix = (text: string): string => /^[\d.]*/.exec(text)?.[0] ?? "";
  return (
    stripSuffix(version).localeCompare(stripSuffix(otherVersion), "en", {
      numeric: true,
    }) > 0
  );
}

/**
 * Returns a known later patch version in the same release series, or undefined if there is none. For example, `8.0.21`
 * gives `8.0.23` if that version is known.
 */
export const findPatch = (
  program: Program,
  version: string,
  knownVersions: Versions = TESTED_VERSIONS,
): string | undefined =>
  knownVersions[program].find(
    (patch) => toSeries(patch) === toSeries(version) && isLater(patch, version),
  );
