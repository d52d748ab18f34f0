/** Parses the cells about a unit in one row of an imported list. */
import type { FieldError } from "#backbone/basics";
import type { CellResult } from "#shared/tables/columns";
import { createFinding } from "#shared/tables/findings";
import { readFloor } from "#shared/tables/floors";
import { MAX_STAIRCASE_LENGTH } from "../schemas.ts";
import { formatCellPath, getCellText, type ImportRow, readLine } from "./list-rows.ts";
import { readArea, readShare } from "./list-shares.ts";

/** Blank cells are left out. */
export type UnitValues = Partial<{
  floor: number;
  share: number;
  area: number;
  staircase: string;
}>;

const VALUE_CONFLICT = createFinding("VALUE_CONFLICT", "differs from an earlier row");

/** @param earlierValues the values that earlier rows gave for the same unit, which this row must not contradict */
export function readUnitValues(
  row: ImportRow,
  shareFactor: number,
  earlierValues: UnitValues = {},
): { values: UnitValues; faults: FieldError[] } {
  const readers: Record<keyof UnitValues, (text: string) => CellResult<number | string>> =
    {
      floor: readFloor,
      share: (text) => readShare(text, shareFactor),
      area: readArea,
      staircase: (text) => readLine(text, MAX_STAIRCASE_LENGTH),
    };
  const values: UnitValues = {};
  const faults: FieldError[] = [];
  for (const column of ["floor", "share", "area", "staircase"] as const) {
    const [text, fault] = [getCellText(row, column), row.faults?.[column]];
    if (!fault && text === "") continue;
    const cell = fault ? { fault } : readers[column](text);
    const path = formatCellPath(row, column);
    if ("fault" in cell) faults.push({ path, ...cell.fault });
    if (!("value" in cell)) continue;
    if ((earlierValues[column] ?? cell.value) === cell.value)
      Object.assign(values, { [column]: cell.value });
    else faults.push({ path, ...VALUE_CONFLICT });
  }
  return { values, faults };
}
