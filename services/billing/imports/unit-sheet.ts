/** What the spreadsheets with a row for each unit have in common. Runs in a worker thread. */

import { type FieldError, InvalidInputError } from "#backbone/basics";
import type { ColumnDef, Columns } from "#shared/tables/columns";
import { countryOfZone } from "#shared/tables/conventions";
import { explainRemovedUnit, type Finding, finding } from "#shared/tables/findings";
import type { Line } from "#shared/tables/grid";
import type { Layout, SignWords } from "#shared/tables/layout";
import type { MoneyRule } from "#shared/tables/money-columns";
import {
  hasSecondValue,
  type Row,
  readTable,
  type TableDef,
} from "#shared/tables/read-table";
import type { LeftOut, TableOptions, TableReport } from "#shared/tables/schemas";
import { unitKey } from "#shared/text/name-key";
import { TooMuchWorkError } from "#shared/workers/errors";
import { existsOn, type UnitFacts } from "../house-fees/unit-history.ts";

export const UNIT_COLUMN = {
  type: "text",
  headings: "flat, apartment, Wohnung, Einheit, квартира",
  otherwise: `unit name, unit no, unit number, flat no, flat number, apartment no, apartment number, apt, apt no, WE,
    WE-Nr, Whg, Whg-Nr, Wohnung Nr, Wohnungsnr, Wohnungsnummer, Wohneinheit, Einheit Nr, Mieteinheit, Top, кв, № кв,
    № квартири, номер квартири, приміщення`,
} as const satisfies ColumnDef;
const UNKNOWN_UNIT = finding("UNIT_UNKNOWN", "does not name one unit of this building");

export interface Sent<C extends Columns> extends TableOptions, SignWords {
  rows?: readonly Row<C>["values"][] | undefined;
  csv?: string | undefined;
  /** In base64. */
  file?: string | undefined;
}

export type Unit = Pick<
  UnitFacts,
  "unitId" | "name" | "holders" | "joint" | "isRetired" | "firstDay" | "lastDay"
>;
export interface House {
  units: readonly Unit[];
  currency: string;
  timeZone: string;
  now: Date;
  /** The day of the rows, if they have none of their own. */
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

export interface Opened<R> extends Sheet<R> {
  /** The whole file. It stays in the worker. */
  lines: Line[];
}

export function refuseAmounts(table: TableReport | undefined, fault: Finding): never {
  throw new InvalidInputError(
    `The column of amounts ${fault.message}. Name it like this: columns=amount:C,ignore:D.`,
    {
      errors: [{ path: `line ${table?.headerLine}, column amount`, ...fault }],
      table,
    },
  );
}
export const SEVERAL_AMOUNTS = finding("COLUMN_AMBIGUOUS", "may be one of several");

/** @throws InvalidInputError, MalformedBodyError, TooMuchWorkError */
export async function openSheet<C extends Columns>(
  { rows, csv, file, ...options }: Sent<C>,
  { currency, timeZone, now, layouts }: House,
  {
    maxRows,
    ...def
  }: Pick<TableDef<C>, "columns" | "required"> & { money: MoneyRule; maxRows: number },
): Promise<Opened<Row<C>>> {
  const content = file === undefined ? csv : Buffer.from(file, "base64");
  if (content !== undefined) {
    const country = options.country ?? countryOfZone(timeZone);
    const read = await readTable(
      content,
      { ...def, now, currency, layouts },
      { ...options, country },
    );
    if (read.rows.length > maxRows) throw new TooMuchWorkError(`${maxRows} rows`);
    const { leftOut, report: table, layout, lines } = read;
    if (def.money.names.some((name) => hasSecondValue(leftOut, name)))
      refuseAmounts(table, SEVERAL_AMOUNTS);
    return { rows: read.rows, faults: [], leftOut, table, layout, lines };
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

/** Older units may share a key; then the exact spelling decides. A removed unit's name is its successor's from the day on which that begins. */
export function createUnitFinder(
  units: readonly Unit[],
): (written: string | undefined, day: string) => { unit?: Unit; fault?: Finding } {
  const byKey = Map.groupBy(units, ({ name }) => unitKey(name));
  return (written = "", day) => {
    const named = byKey.get(unitKey(written)) ?? [];
    const signs: ((unit: Unit) => boolean)[] = [
      ({ firstDay, lastDay }) => (firstDay ?? day) <= day && day <= (lastDay ?? day),
      ({ lastDay }) => !lastDay,
      ({ name }) => name === written,
    ];
    const [unit, twin] = signs.reduce(
      (left, fits) => (left.some(fits) ? left.filter(fits) : left),
      named.filter((one) => existsOn(one, day)),
    );
    if (twin || named.length === 0) return { fault: UNKNOWN_UNIT };
    return unit
      ? { unit }
      : { fault: explainRemovedUnit(named.map(({ lastDay }) => lastDay)) };
  };
}
