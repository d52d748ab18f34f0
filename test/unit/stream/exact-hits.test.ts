/** Tests which flats a search query matches exactly by their label or a person's name. */
import { expect, it } from "@jest/globals";
import { findExactHits } from "../../../services/stream/find/exact-hits.ts";

const FLATS = ["WE 1 Anna Müller", "WE 12 Annabell Müller-Weiß", "W 2 Udo Müllerschön"];

it.each([
  ["Frau Müller Ahornweg", [0, 1]],
  ["mueller", [0, 1]],
  ["Anna Müller", [0]],
  ["Weiss", [1]],
  ["WE 1", [0]],
  ["w2", [2]],
  ["Müll", []],
  ["Ahornweg", []],
  ["(.*", []],
])('the query "%s" exactly matches the flats at the indexes %j', (q, expectedIndexes) => {
  expect(findExactHits(q, FLATS, (flat) => [flat])).toEqual(
    expectedIndexes.map((index) => FLATS[index]),
  );
});
