/**
 * Shares are stored as whole numbers, and only their proportions count. Those of a file with decimal places are
 * multiplied: 85,32 becomes 8532. All shares of a building must be on one scale.
 */

import type { Read } from "#shared/tables/columns";
import { finding } from "#shared/tables/findings";
import { optionFault } from "#shared/tables/grid";
import { placesOf, shifted } from "#shared/tables/numbers";
import type { UnitDoc } from "../model.ts";
import { type PlacedRow, textOf } from "./list-rows.ts";

const MAX_SHARE = 100_000_000;
const MAX_AREA = 100_000_000;
const MAX_PLACES = 5;
const DECIMAL = /^\d{1,9}(\.\d+)?$/;

/** The smallest power of ten that makes the shares whole. */
export const factorOf = (rows: readonly PlacedRow[]): number =>
  10 **
  rows
    .map((row) => placesOf(textOf(row, "share")))
    .reduce((most, places) => (places > MAX_PLACES ? most : Math.max(most, places)), 0);

export function readShare(text: string, factor: number): Read<number> {
  if (placesOf(text) > MAX_PLACES)
    return {
      fault: finding(
        "SHARE_TOO_PRECISE",
        `has more than ${MAX_PLACES} decimal places; round it`,
        { max: MAX_PLACES },
      ),
    };
  const exact = DECIMAL.test(text) ? shifted(text, MAX_PLACES) : undefined;
  const value = ((exact ?? 0) * factor) / 10 ** MAX_PLACES;
  if (Number.isInteger(value) && value >= 1 && value <= MAX_SHARE) return { value };
  const times = factor > 1 ? ` when multiplied by ${factor}` : "";
  return {
    fault: finding(
      "SHARE_INVALID",
      `must be a whole number from 1 to ${MAX_SHARE}${times}`,
      { min: 1 / factor, max: MAX_SHARE / factor },
    ),
  };
}

/** @returns hundredths of a square metre. A plan's third decimal place is rounded. */
export function readArea(text: string): Read<number> {
  const value = DECIMAL.test(text) ? Math.round(Number(`${text}e2`)) : 0;
  return value >= 1 && value <= MAX_AREA
    ? { value }
    : { fault: finding("AREA_INVALID", "must be a number of square metres above 0") };
}

/**
 * The factor with which the file's shares fit those that it leaves as they are.
 * @throws InvalidInputError if only the sender can know it
 */
export function factorBeside(kept: readonly UnitDoc[], own: number): number {
  const [first] = kept;
  if (!first) return own;
  const theirs = kept.reduce(
    (most, { shareFactor = 1 }) => Math.max(most, shareFactor),
    1,
  );
  if (theirs === own || (own > 1 && theirs > own)) return theirs;
  throw optionFault(
    "shareFactor",
    own > 1
      ? finding(
          "SHARES_INCOMPLETE",
          `is required: the shares of the file must be multiplied by ${own} to be whole, but it has none for ${first.name}, which keeps ${first.share}. Import the shares of all units, or send shareFactor=${own} if they fit`,
          { factor: own, unit: first.name },
        )
      : finding(
          "SHARE_FACTOR_UNKNOWN",
          `is required: the building's shares were multiplied by ${theirs} to be whole. Send shareFactor=${theirs} to multiply those of the file too, or shareFactor=1 if they already are`,
          { factor: theirs },
        ),
  );
}
