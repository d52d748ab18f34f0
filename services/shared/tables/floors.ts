/** Parses floors as people write them, such as `EG`, `1. OG links`, `2nd floor` or `3 поверх`. The ground floor is 0. */

import { fold } from "../text/fold.ts";
import type { CellResult } from "./columns.ts";
import { createFinding } from "./findings.ts";

const FLOOR_RANGE = { min: -20, max: 300 };
const MAX_LENGTH = 60;

const toWordSet = (list: string): ReadonlySet<string> => new Set(fold(list).split(" "));
const GROUND_FLOOR_WORDS = toWordSet(
  "eg erdgeschoss parterre hochparterre hp ground g gf",
);
const UPPER_FLOOR_WORDS = toWordSet("og obergeschoss");
const BASEMENT_WORDS = toWordSet(
  "ug untergeschoss kg keller kellergeschoss souterrain basement cellar lowerground підвал цоколь цокольний",
);
const ATTIC_WORDS = toWordSet(
  "dg dachgeschoss dach attic loft penthouse мансарда горище",
);
/** Words that are ignored because they don't say which floor is meant, such as "floor" or "left". */
const FILLER_WORDS = toWordSet(
  "floor level st nd rd th etage stock stockwerk поверх пов й ий links rechts mitte li re mi vorne hinten left right middle",
);

export function readFloor(text: string): CellResult<number> {
  const fault = createFinding(
    "FLOOR_INVALID",
    `must be a whole number from ${FLOOR_RANGE.min} to ${FLOOR_RANGE.max}, or a floor such as EG or 1. OG`,
    FLOOR_RANGE,
  );
  // `(1)` and `1-` are rejected, because accountants write negative numbers that way, so the sign is unclear.
  if (text.length > MAX_LENGTH || text.startsWith("(") || text.endsWith("-"))
    return { fault };
  const foldedText = fold(text).replace(/^[\u2013\u2212]/, "-");
  const [number, secondNumber] =
    foldedText.replace(/(?<=\d)[.,]0{1,2}$/, "").match(/^-\d+|\d+/g) ?? [];
  const word = (foldedText.match(/\p{L}+/gu) ?? [])
    .filter((token) => !FILLER_WORDS.has(token))
    .join("");
  if (number === undefined && (ATTIC_WORDS.has(word) || UPPER_FLOOR_WORDS.has(word)))
    return {
      leftOut: createFinding(
        "FLOOR_WITHOUT_NUMBER",
        "names a floor without a number, so no floor was read",
      ),
    };
  const value = secondNumber === undefined ? toFloorNumber(word, number) : undefined;
  return value !== undefined && value >= FLOOR_RANGE.min && value <= FLOOR_RANGE.max
    ? { value }
    : { fault };
}

function toFloorNumber(word: string, number: string | undefined): number | undefined {
  if (BASEMENT_WORDS.has(word)) return -Math.abs(Number(number ?? 1)) || undefined;
  if (GROUND_FLOOR_WORDS.has(word)) return Number(number ?? 0) === 0 ? 0 : undefined;
  if (number === undefined) return undefined;
  return word === "" || UPPER_FLOOR_WORDS.has(word) || ATTIC_WORDS.has(word)
    ? Number(number) || 0
    : undefined;
}
