import { TABLE_LIMITS } from "#shared/tables/limits";
import { AmountsInvalidError } from "./errors.ts";
import type { Sheet } from "./unit-sheet.ts";

/**
 * Builds the part of an import's response that says how the file was read.
 * @throws AmountsInvalidError if any row is invalid, unless this is a dry run
 */
export function buildReportOrThrow(
  { faults, leftOut, table, warnings }: Sheet<unknown>,
  dryRun: boolean,
) {
  const rejected = faults.slice(0, TABLE_LIMITS.maxTold);
  if (rejected.length > 0 && !dryRun) throw new AmountsInvalidError(rejected);
  return {
    dryRun,
    rejected,
    ...(warnings && { warnings }),
    ...(table && { table }),
    leftOut: leftOut.slice(0, TABLE_LIMITS.maxTold),
    leftOutCount: leftOut.length,
  };
}
