/** The code that all imports of spreadsheets with a row for each unit (flat) share. It runs in a worker thread. */

import { type FieldError, InvalidInputError } from "#backbone/basics";
import type { Columns } from "#shared/tables/columns";
import { findCountryByTimeZone } from "#shared/tables/conventions";
import { createFinding, explainRemovedUnit, type Finding } from "#shared/tables/findings";
import type { Line } from "#shared/tables/grid";
import { markUnitsOfSeveralHouses } from "#shared/tables/houses";
import type { Layout, SignWords } from "#shared/tables/layout";
import type { MoneyRule } from "#shared/tables/money-columns";
import {
  hasSecondValue,
  type Row,
  readTable,
  type TableDef,
} from "#shared/tables/read-table";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { explainDoubt, UnitMatcher } from "#shared/tables/unit-matcher";
import { TooMuchWorkError } from "#shared/workers/errors";
import { type BillableUnit, existsOnDay } from "../../sources/house-fees/unit-history.ts";

const UNKNOWN_UNIT = createFinding(
  "UNIT_UNKNOWN",
  "does not name one unit of this building",
);

export interface SheetInput<C extends Columns> extends TableOptions, SignWords {
  rows?: readonly Row<C>["values"][] | undefined;
  csv?: string | undefined;
  dryRun?: boolean | undefined;
  /** The content of the uploaded file, encoded in base64. */
  file?: string | undefined;
}

export type Unit = Pick<
  BillableUnit,
  | "unitId"
  | "name"
  | "staircase"
  | "holders"
  | "joint"
  | "isRetired"
  | "firstDay"
  | "lastDay"
>;
export interface BuildingInfo {
  units: readonly Unit[];
  currency: string;
  timeZone: string;
  now: Date;
  /** The day to which the rows apply, for sheets that have no date column. */
  day?: string;
  layouts?: readonly Layout[];
}

export interface Sheet<R> {
  rows: R[];
  faults: FieldError[];
  leftOut: LeftOut[];
  warnings?: FieldError[];
  table?: TableReport;
  layout?: Layout;
}

export interface OpenedSheet<R> extends Sheet<R> {
  /** All lines of the file. They are used only inside the worker thread, and are not returned from it. */
  lines: Line[];
}

export function rejectAmountColumn(
  table: TableReport | undefined,
  fault: Finding,
): never {
  throw new InvalidInputError(
    `The column of amounts ${fault.message}. Name it like this: columns=amount:C,ignore:D.`,
    {
      errors: [{ path: `line ${table?.headerLine}, column amount`, ...fault }],
      table,
    },
  );
}
export const AMBIGUOUS_AMOUNT_COLUMN = createFinding(
  "COLUMN_AMBIGUOUS",
  "may be one of several",
);

/**
 * Reads the rows of an import, which were sent as JSON, as CSV text or as a file.
 * @throws InvalidInputError, MalformedBodyError, TooMuchWorkError
 */
export async function openSheet<C extends Columns>(
  { rows, csv, file, dryRun: _, ...options }: SheetInput<C>,
  { currency, timeZone, now, layouts }: BuildingInfo,
  {
    maxRows,
    ...definition
  }: Pick<TableDef<C>, "columns" | "required"> & { money: MoneyRule; maxRows: number },
): Promise<OpenedSheet<Row<C>>> {
  const content = file === undefined ? csv : Buffer.from(file, "base64");
  if (content !== undefined) {
    const country = options.country ?? findCountryByTimeZone(timeZone);
    const parsedTable = await readTable(
      content,
      { ...definition, now, currency, layouts },
      { ...options, country },
    );
    if (parsedTable.rows.length > maxRows) throw new TooMuchWorkError(`${maxRows} rows`);
    markUnitsOfSeveralHouses(parsedTable);
    const { leftOut, report: table, layout, lines } = parsedTable;
    if (definition.money.names.some((name) => hasSecondValue(leftOut, name)))
      rejectAmountColumn(table, AMBIGUOUS_AMOUNT_COLUMN);
    return { rows: parsedTable.rows, faults: [], leftOut, table, layout, lines };
  }
  if (rows)
    return {
      rows: rows.map((values, index) => ({ line: index + 1, values })),
      faults: [],
      leftOut: [],
      lines: [],
    };
  throw new InvalidInputError("Send rows as JSON, or a file as text/csv or .xlsx.", {
    errors: [{ path: "/rows", message: "is required" }],
  });
}

interface UnitCells {
  unit?: string;
  staircase?: string;
}
const toNamedUnit = ({ unit: name = "", staircase }: UnitCells) => ({ name, staircase });

/**
 * Creates a function that finds the unit that a row names on a given day. Several units can have the same normalised
 * name, such as a removed unit and its successor. The function then prefers a unit whose dates include that day, then a
 * unit that was not removed, and then the exact spelling.
 */
export function createUnitFinder(
  units: readonly Unit[],
  rows: readonly { values: UnitCells }[],
): (cells: UnitCells, day: string) => { unit?: Unit; fault?: Finding } {
  const matcher = new UnitMatcher(
    units,
    rows.flatMap(({ values }) => (values.unit ? toNamedUnit(values) : [])),
  );
  return (cells, day) => {
    const row = toNamedUnit(cells);
    const match = matcher.match(row, (candidate) => existsOnDay(candidate, day));
    const criteria: ((unit: Unit) => boolean)[] = [
      ({ firstDay, lastDay }) => (firstDay ?? day) <= day && day <= (lastDay ?? day),
      ({ lastDay }) => !lastDay,
      ({ name }) => name === row.name,
    ];
    const [unit, secondUnit] = criteria.reduce(
      (remainingUnits, matchesCriterion) =>
        remainingUnits.some(matchesCriterion)
          ? remainingUnits.filter(matchesCriterion)
          : remainingUnits,
      match.units,
    );
    if (match.fault || secondUnit) return { fault: match.fault ?? UNKNOWN_UNIT };
    if (unit) return match.isDoubtful ? { fault: explainDoubt(unit) } : { unit };
    const lastDays = matcher.match(row).units.map(({ lastDay }) => lastDay);
    return { fault: lastDays.length > 0 ? explainRemovedUnit(lastDays) : UNKNOWN_UNIT };
  };
}
