/**
 * Parses the shares and areas of an import. Shares are stored as whole numbers, because only their proportions matter,
 * so a file's decimal shares are multiplied: 85,32 becomes 8532. All shares of a building must use the same factor.
 */

import type { CellResult } from "#shared/tables/columns";
import { createFinding } from "#shared/tables/findings";
import { createOptionError } from "#shared/tables/grid";
import { countDecimalPlaces, scaleToInteger } from "#shared/tables/numbers";
import type { UnitDoc } from "../model.ts";
import { getCellText, type ImportRow } from "./list-rows.ts";

const MAX_SHARE = 100_000_000;
const MAX_AREA = 100_000_000;
const MAX_DECIMAL_PLACES = 5;
const DECIMAL = /^\d{1,9}(\.\d+)?$/;

/**
 * Returns the smallest power of ten that makes the rows' shares whole numbers. Shares with more than five decimal
 * places are ignored, because they are invalid.
 */
export const computeShareFactor = (rows: readonly ImportRow[]): number =>
  10 **
  rows
    .map((row) => countDecimalPlaces(getCellText(row, "share")))
    .reduce(
      (max, places) => (places > MAX_DECIMAL_PLACES ? max : Math.max(max, places)),
      0,
    );

export function readShare(text: string, factor: number): CellResult<number> {
  if (countDecimalPlaces(text) > MAX_DECIMAL_PLACES)
    return {
      fault: createFinding(
        "SHARE_TOO_PRECISE",
        `has more than ${MAX_DECIMAL_PLACES} decimal places; round it`,
        { max: MAX_DECIMAL_PLACES },
      ),
    };
  const scaledShare = DECIMAL.test(text)
    ? scaleToInteger(text, MAX_DECIMAL_PLACES)
    : undefined;
  const value = ((scaledShare ?? 0) * factor) / 10 ** MAX_DECIMAL_PLACES;
  if (Number.isInteger(value) && value >= 1 && value <= MAX_SHARE) return { value };
  const factorHint = factor > 1 ? ` when multiplied by ${factor}` : "";
  return {
    fault: createFinding(
      "SHARE_INVALID",
      `must be a whole number from 1 to ${MAX_SHARE}${factorHint}`,
      { min: 1 / factor, max: MAX_SHARE / factor },
    ),
  };
}

/** Parses an area in square metres, and returns it rounded to hundredths of a square metre: 72.456 becomes 7246. */
export function readArea(text: string): CellResult<number> {
  const value = DECIMAL.test(text) ? Math.round(Number(`${text}e2`)) : 0;
  return value >= 1 && value <= MAX_AREA
    ? { value }
    : {
        fault: createFinding("AREA_INVALID", "must be a number of square metres above 0"),
      };
}

/**
 * Returns the factor that puts the file's shares on the same scale as the shares that the file leaves unchanged. For
 * example, if the file needs the factor 10 and the stored shares were multiplied by 100, it returns 100.
 * @throws InvalidInputError if the scale is ambiguous, so that the caller must send `shareFactor`
 */
export function reconcileShareFactor(
  unchangedUnits: readonly UnitDoc[],
  fileFactor: number,
): number {
  const [first] = unchangedUnits;
  if (!first) return fileFactor;
  const storedFactor = unchangedUnits.reduce(
    (max, { shareFactor = 1 }) => Math.max(max, shareFactor),
    1,
  );
  if (storedFactor === fileFactor || (fileFactor > 1 && storedFactor > fileFactor))
    return storedFactor;
  throw createOptionError(
    "shareFactor",
    fileFactor > 1
      ? createFinding(
          "SHARES_INCOMPLETE",
          `is required: the shares of the file must be multiplied by ${fileFactor} to be whole, but it has none for ${first.name}, which keeps ${first.share}. Import the shares of all units, or send shareFactor=${fileFactor} if they fit`,
          { factor: fileFactor, unit: first.name },
        )
      : createFinding(
          "SHARE_FACTOR_UNKNOWN",
          `is required: the building's shares were multiplied by ${storedFactor} to be whole. Send shareFactor=${storedFactor} to multiply those of the file too, or shareFactor=1 if they already are`,
          { factor: storedFactor },
        ),
  );
}
