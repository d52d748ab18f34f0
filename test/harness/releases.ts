/** The last commit of each release whose tests and library can be run together with the current code. */
export const COMMITS = new Map([
  ["1.1.0", "f67b73e2"],
  ["1.2.0", "4b202e73"],
  ["1.3.0", "c0c2a902"],
  ["1.4.0", "79d39ae5"],
  ["1.5.0", "0749da82"],
  ["1.6.0", "5e8e05a7"],
  ["1.7.0", "d33f81ed"],
  ["1.8.0", "947606b8"],
  ["1.9.0", "2508079a"],
]);

/**
 * Further commits whose benchmark results count as the results of a release. They are release candidates, or differ
 * from the release only in tests and documentation.
 */
const MEASURED_AS = new Map([
  ["1.2.0", ["0f7cf8b0"]],
  ["1.4.0", ["55085f29"]],
  [
    "1.5.0",
    [
      "444eafbf",
      "5836b21f",
      "2b946c18",
      "2eaa5db9",
      "86746884",
      "c8de69e2",
      "5676f46d",
      "2dd18a88",
    ],
  ],
  ["1.6.0", ["6315fa60", "ce1e47bf"]],
  ["1.7.0", ["7dc272ba"]],
  ["1.8.0", ["837b44c4", "54b2d628"]],
  ["1.9.0", ["29c9deb4", "a9bcc2da"]],
]);

/** The minimum length of an abbreviated Git commit hash. */
const MIN_HASH_LENGTH = 7;

/**
 * Returns the version of the release that the commit belongs to, such as "1.4.0". Returns the commit itself if it
 * belongs to none.
 */
export function findReleaseName(commit: string): string {
  const matchesCommit = (knownCommit: string): boolean =>
    commit.length >= MIN_HASH_LENGTH &&
    (knownCommit.startsWith(commit) || commit.startsWith(knownCommit));
  const release = [...COMMITS].find(([version, lastCommit]) =>
    [lastCommit, ...(MEASURED_AS.get(version) ?? [])].some(matchesCommit),
  );
  return release?.[0] ?? commit;
}
