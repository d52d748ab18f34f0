import { TABLE_LIMITS } from "#shared/tables/limits";
import { AmountsInvalidError } from "./errors.ts";
import type { Sheet } from "./unit-sheet.ts";

/** The part of an answer that says how the file was read. @throws AmountsInvalidError for any fault, unless it is a dry run */
export function reportOrRefuse(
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
