/** Tests how the portal groups flats by staircase. */
import { expect, it } from "@jest/globals";
import { coversWholeArea, findSections } from "../../../portal/posts/sections.ts";

it.each([
  ["A1, A 2, B1, B2a, Shop", ["A", "B"]],
  ["Stiege 1/1, Stiege 1/2, Stiege 10/1, Stiege 10/2", ["Stiege 1", "Stiege 10"]],
  ["W 1, W 2", []],
  ["1, 2, 3", []],
])('derives the staircases from the flat names "%s"', (names, sections) => {
  const flats = names.split(", ").map((unitName) => ({ unitName }));
  expect(findSections(flats).map(([name]) => name)).toEqual(sections);
});

it("prefers the staircase that a manager has entered", () => {
  const flats = ["A 1", "A 2", "A 3"].map((unitName, index) => ({
    unitName,
    staircase: index > 0 ? "Garden side" : null,
  }));
  expect(findSections(flats)).toEqual([["Garden side", flats.slice(1)]]);
});

it.each([
  ["a staircase", ["B 1", "B 2"], true],
  ["a floor", ["A 1", "B 1"], true],
  ["two unrelated flats", ["A 1", "B 2"], false],
  ["the only flat of a floor", ["A 3"], false],
])(
  "says whether %s is a whole area, which caretakers should know of",
  (_, chosen, isWhole) => {
    const flats = ["A 1", "A 2", "A 3", "B 1", "B 2"].map((name) => ({
      unitId: name,
      unitName: name,
      floor: Number(name[2]),
    }));
    expect(coversWholeArea(flats, chosen)).toBe(isWhole);
  },
);
