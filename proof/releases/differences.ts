/** The tests of earlier releases that fail today although no program breaks. Any other failure is a break, and is mended. */

interface Difference {
  /** The first release on which these tests fail. */
  since: string;
  /** Below `test/`, without `.test.ts`. */
  file: string;
  /** How their full names end. */
  tests: readonly string[];
  /** A wrong result that the test expected; a refusal that has become a success; or what it asks of insides that no program sees. */
  reason: `corrects: ${string}` | `accepts more: ${string}` | `insides: ${string}`;
}

const DIFFERENCES: readonly Difference[] = [
  {
    since: "1.2.0",
    file: "e2e/charges-import",
    tests: ["names every wrong cell, and imports the other rows only if asked"],
    reason: "accepts more: a negative charge was refused, and now becomes a credit note.",
  },
  {
    since: "1.2.0",
    file: "e2e/erasure",
    tests: ["leaves none of the person's names and addresses in any database"],
    reason:
      "corrects: deleting a login erased what a manager had entered to charge the fees, so its owner was no longer charged.",
  },
  {
    since: "1.2.0",
    file: "e2e/fields",
    tests: ["POST /buildings/{id}/payer-accounts", "PATCH /payer-accounts/{id}"],
    reason:
      "accepts more: an address may have several lines, and the test has no wrong value for that format.",
  },
];

const isLater = (a: string, b: string): boolean =>
  a.localeCompare(b, "en", { numeric: true }) > 0;

/** @returns the reason for which this test of this release may fail */
export const findDifference = (
  release: string,
  path: string,
  test: string,
): string | undefined =>
  DIFFERENCES.find(
    ({ since, file, tests }) =>
      isLater(since, release) &&
      path === `test/${file}.test.ts` &&
      tests.some((name) => test.endsWith(name)),
  )?.reason;
