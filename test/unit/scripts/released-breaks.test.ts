/** Checks that every break against the last release is intended, and has its upgrade step in the changelog. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { ROOT } from "#harness/root";
import {
  INTENDED_BREAKS,
  omitIntendedBreaks,
} from "../../../scripts/released/intended-breaks.ts";
import { findLastReleaseBreaks } from "../../../scripts/released/last-release-breaks.ts";
import { findLastRelease } from "../../../scripts/released/releases.ts";

const breaks = await findLastReleaseBreaks();

/** The rows of the changelog's table "From <last release>". */
const upgradeRows = (
  readFileSync(join(ROOT, "CHANGELOG.md"), "utf8")
    .split(/^#+ /m)
    .find((section) => section.startsWith(`From ${findLastRelease()}\n`)) ?? ""
)
  .split("\n")
  .filter((line) => line.startsWith("|"))
  .slice(2)
  .map((line) => {
    const [, change, affected, step] = line.split("|").map((cell) => cell.trim());
    return { title: /^\*\*(.+?)[.,:]?\*\*/.exec(change)?.[1] ?? change, affected, step };
  });

it("the current code breaks no interface of the last release, except on purpose", () => {
  expect(omitIntendedBreaks(breaks)).toEqual([]);
});

it("the list of intended breaks has no line that the comparison does not print", () => {
  const lines = Object.values(INTENDED_BREAKS).flat();
  expect(lines.filter((line) => !breaks.includes(line))).toEqual([]);
});

it("the changelog has one row for each intended break, which says who is affected and what to do", () => {
  expect(upgradeRows.map(({ title }) => title).sort()).toEqual(
    Object.keys(INTENDED_BREAKS).sort(),
  );
  expect(upgradeRows.filter(({ affected, step }) => !affected || !step)).toEqual([]);
});

it("an intended break is not reported, but other breaks are", () => {
  const lines = ["npm a: it was removed", "npm b: it was removed"];
  expect(omitIntendedBreaks(lines, { "`a` is gone": [lines[0]] })).toEqual([lines[1]]);
});
