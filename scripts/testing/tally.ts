/** What a part of the tests has found, and the closing lines of a run. */
export interface Tally {
  passed: number;
  skipped?: number;
  /** One line for each. */
  failures: readonly string[];
}

/** Repeats the failures, because long logs are often truncated. @returns whether all passed */
export function printSum(tallies: readonly Tally[]): boolean {
  const failures = tallies.flatMap((tally) => tally.failures);
  const passed = tallies.reduce((sum, tally) => sum + tally.passed, 0);
  const skipped = tallies.reduce((sum, tally) => sum + (tally.skipped ?? 0), 0);
  for (const failure of failures) console.log(`✗ ${failure}`);
  console.log(
    `${passed} passed, ${failures.length} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`,
  );
  return failures.length === 0;
}
