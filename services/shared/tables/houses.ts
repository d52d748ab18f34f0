/** Keeps apart the units of several houses, in a file whose column of houses is not read as the staircase. */
import { nameKey } from "../text/name-key.ts";
import { createFinding, type Finding } from "./findings.ts";
import { type Line, toColumnIndex } from "./grid.ts";
import { toHeadingKey } from "./header.ts";
import type { TableReport } from "./schemas.ts";
import { STAIRCASE_COLUMN, toUnitKeys } from "./unit-matcher.ts";

interface UnitRow {
  line: number;
  values: { unit?: string; staircase?: string };
  faults?: { unit?: Finding };
}

const HOUSE_HEADINGS = STAIRCASE_COLUMN.vagueHeadings.split(",").map(toHeadingKey);
const IN_SEVERAL_HOUSES = createFinding(
  "UNIT_AMBIGUOUS",
  "is in several houses; write the house into the column staircase, as in A1, or give each unit a name of its own",
);

/** Adds an error to the rows that have the same staircase and unit, but different houses. */
export function markUnitsOfSeveralHouses(table: {
  rows: readonly UnitRow[];
  lines: readonly Line[];
  report: TableReport;
}): void {
  const cellsByLine = new Map(table.lines.map(({ line, cells }) => [line, cells]));
  for (const { column, heading, readAs } of table.report.columns) {
    if (readAs || !HOUSE_HEADINGS.includes(toHeadingKey(heading))) continue;
    let house = "";
    const located = table.rows.flatMap((row) => {
      // Some lists name the house only in its first row.
      house = cellsByLine.get(row.line)?.[toColumnIndex(column)]?.text ?? house;
      const { unit: name, staircase } = row.values;
      const place = name && toUnitKeys({ name, staircase }).place;
      return place ? { row, place, house: nameKey(house) } : [];
    });
    for (const namesakes of Map.groupBy(located, ({ place }) => place).values())
      if (new Set(namesakes.map((namesake) => namesake.house)).size > 1)
        for (const { row } of namesakes)
          row.faults = { ...row.faults, unit: IN_SEVERAL_HOUSES };
  }
}
