/** Which command runs which test file. */
import { expect, it } from "@jest/globals";
import { selectsFiles } from "../../scripts/testing/jest.ts";
import { findTier, PROMOTED, testFiles } from "../../scripts/testing/suites.ts";

it("every promoted file exists, so that none drops to a later tier by a new name", () => {
  const files = testFiles();
  expect(PROMOTED.filter((file) => !files.includes(file))).toEqual([]);
  expect(new Set(files.map(findTier))).toEqual(new Set([1, 2, 3]));
});

it.each([
  ["test/services/new.test.ts", 1],
  ["test/a-new-folder/new.test.ts", 1],
  ["test/e2e/journey.test.ts", 1],
  ["test/e2e/new.test.ts", 2],
  ["test/system/stored-formats.test.ts", 2],
  ["test/system/portal/new.test.ts", 3],
])("%s belongs to tier %i", (file, tier) => {
  expect(findTier(file)).toBe(tier);
});

it.each([
  ["relay", true],
  ["--coverage relay", true],
  ["--testPathPatterns=relay", true],
  ["--coverage", false],
  ["-t relay", false],
])("`npm test -- %s` looks beyond the first tier: %s", async (line, expected) => {
  expect(await selectsFiles(line.split(" "))).toBe(expected);
});
