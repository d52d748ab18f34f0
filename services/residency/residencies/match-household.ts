/** Decides whether a caller's words describe a flat: by its people, its name and its building together. Pure. */
import { fold } from "#shared/text/fold";

/** Runs of letters and of digits, so that "W2", "w 02" and "W-2" are alike, as are "ü", "ue" and "u". */
export const splitParts = (text: string): string[] =>
  (fold(text).match(/\p{L}+|\d+/gu) ?? []).map((part) =>
    part.replace(/^0+(?=\d)/, "").replace(/([aou])e/g, "$1"),
  );

export const isNumber = (part: string): boolean => /^\d+$/.test(part);

/** @param house the parts of a building's name and address. A word may be cut short, but not a number */
export const isInHouse = (part: string, house: readonly string[]): boolean =>
  house.some(
    (one) => one === part || (part.length > 2 && !isNumber(part) && one.startsWith(part)),
  );

export interface Household {
  unitName: string;
  house: readonly string[];
  /** The words that fit one of its people. */
  ofPeople: readonly string[];
}

/** @returns 0 if a word fits nothing, or only the building is named. Else, the more of people and flat is named, the higher */
export function scoreHousehold(
  words: readonly string[],
  { unitName, house, ofPeople }: Household,
): number {
  const rest = words.filter((word) => !ofPeople.includes(word)).flatMap(splitParts);
  const unit = splitParts(unitName);
  // "W 2" does not name the flat W 1 of the house number 2.
  const isNamed = unit.filter(isNumber).every((part) => rest.includes(part));
  const ofUnit = isNamed ? rest.filter((part) => unit.includes(part)) : [];
  const fits = rest.every((part) => ofUnit.includes(part) || isInHouse(part, house));
  return fits ? ofPeople.length + ofUnit.length : 0;
}
