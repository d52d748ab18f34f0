/** The outcome of one part of a test run, such as a run of Jest or the type checks. */
export interface TestResult {
  passed: number;
  skipped?: number;
  /** One line of text for each failure. */
  failures: readonly string[];
}

/**
 * Prints all failures and the totals at the end of a run. The failures are repeated here, because a long log is often
 * truncated.
 * @returns true if nothing has failed
 */
export function printSummary(results: readonly TestResult[]): boolean {
  const failures = results.flatMap((result) => result.failures);
  const passed = results.reduce((sum, result) => sum + result.passed, 0);
  const skipped = results.reduce((sum, result) => sum + (result.skipped ?? 0), 0);
  for (const failure of failures) console.log(`✗ ${failure}`);
  console.log(
    `${passed} passed, ${failures.length} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`,
  );
  return failures.length === 0;
}
