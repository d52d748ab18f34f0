/**
 * Scores how well a search query describes a unit. The query's words may name the unit's people, the unit itself, or
 * its building.
 */
import { fold } from "#shared/text/fold";

/**
 * Splits a text into normalised runs of letters and runs of digits. "W2", "w 02" and "W-2" give the same parts, and
 * "ü", "ue" and "u" count as equal.
 */
export const splitParts = (text: string): string[] =>
  (fold(text).match(/\p{L}+|\d+/gu) ?? []).map((part) =>
    part.replace(/^0+(?=\d)/, "").replace(/([aou])e/g, "$1"),
  );

export const isNumber = (part: string): boolean => /^\d+$/.test(part);

/**
 * Returns true if a part of the query occurs in a building's name or address. A word also matches as a prefix of at
 * least three letters, but a number must be equal.
 */
export const matchesBuilding = (
  part: string,
  buildingParts: readonly string[],
): boolean =>
  buildingParts.some(
    (buildingPart) =>
      buildingPart === part ||
      (part.length > 2 && !isNumber(part) && buildingPart.startsWith(part)),
  );

export interface Household {
  unitName: string;
  buildingParts: readonly string[];
  /** The words of the query that match one of the unit's people. */
  personWords: readonly string[];
}

/**
 * Returns the number of query terms that match the unit's people or its name. Returns 0 if any term matches neither
 * these nor the building, or if the query names only the building.
 */
export function scoreHousehold(
  words: readonly string[],
  { unitName, buildingParts, personWords }: Household,
): number {
  const otherParts = words
    .filter((word) => !personWords.includes(word))
    .flatMap(splitParts);
  const unitParts = splitParts(unitName);
  // The query must contain every number in the unit's name. Otherwise "W 2" would match the unit "W 1" at house number
  // 2.
  const hasAllUnitNumbers = unitParts
    .filter(isNumber)
    .every((part) => otherParts.includes(part));
  const matchedUnitParts = hasAllUnitNumbers
    ? otherParts.filter((part) => unitParts.includes(part))
    : [];
  const allPartsMatch = otherParts.every(
    (part) => matchedUnitParts.includes(part) || matchesBuilding(part, buildingParts),
  );
  return allPartsMatch ? personWords.length + matchedUnitParts.length : 0;
}
