/** Reads floors as people write them: `EG`, `1. OG links`, `2nd floor`, `3 поверх`. The ground floor is 0. */

import { fold } from "../text/fold.ts";
import type { Read } from "./columns.ts";
import { finding } from "./findings.ts";

const FLOORS = { min: -20, max: 300 };
const MAX_LENGTH = 60;

const words = (list: string): ReadonlySet<string> => new Set(fold(list).split(" "));
const GROUND = words("eg erdgeschoss parterre hochparterre hp ground g gf");
const ABOVE = words("og obergeschoss");
const BELOW = words(
  "ug untergeschoss kg keller kellergeschoss souterrain basement cellar lowerground підвал цоколь цокольний",
);
const TOP = words("dg dachgeschoss dach attic loft penthouse мансарда горище");
/** They say nothing about the height. */
const FILLERS = words(
  "floor level st nd rd th etage stock stockwerk поверх пов й ий links rechts mitte li re mi vorne hinten left right middle",
);

export function readFloor(text: string): Read<number> {
  const fault = finding(
    "FLOOR_INVALID",
    `must be a whole number from ${FLOORS.min} to ${FLOORS.max}, or a floor such as EG or 1. OG`,
    FLOORS,
  );
  // `(1)` and `1-` may be negative.
  if (text.length > MAX_LENGTH || text.startsWith("(") || text.endsWith("-"))
    return { fault };
  const plain = fold(text).replace(/^[\u2013\u2212]/, "-");
  const [number, more] =
    plain.replace(/(?<=\d)[.,]0{1,2}$/, "").match(/^-\d+|\d+/g) ?? [];
  const word = (plain.match(/\p{L}+/gu) ?? [])
    .filter((one) => !FILLERS.has(one))
    .join("");
  if (number === undefined && (TOP.has(word) || ABOVE.has(word)))
    return {
      leftOut: finding(
        "FLOOR_WITHOUT_NUMBER",
        "names a floor without a number, so no floor was read",
      ),
    };
  const value = more === undefined ? floorOf(word, number) : undefined;
  return value !== undefined && value >= FLOORS.min && value <= FLOORS.max
    ? { value }
    : { fault };
}

function floorOf(word: string, number: string | undefined): number | undefined {
  if (BELOW.has(word)) return -Math.abs(Number(number ?? 1)) || undefined;
  if (GROUND.has(word)) return Number(number ?? 0) === 0 ? 0 : undefined;
  if (number === undefined) return undefined;
  return word === "" || ABOVE.has(word) || TOP.has(word)
    ? Number(number) || 0
    : undefined;
}
