/** Describes how a table's payments were read, so that later imports know whether their keys can be compared. */
import { joinHeadings } from "#shared/tables/layout";
import type { TableReport } from "#shared/tables/schemas";

const KEY_COLUMNS = [
  "day",
  "name",
  "payer",
  "payee",
  "iban",
  "payerIban",
  "payeeIban",
  "text",
];

/** The version of the way in which tables are read. The same columns give other keys in another version. */
export const LAYOUT_PREFIX = "v2 ";

export const describeLayout = ({ columns }: TableReport): string =>
  LAYOUT_PREFIX +
  columns
    .filter(({ readAs }) => KEY_COLUMNS.includes(readAs ?? ""))
    .map(({ readAs, heading, column }) => `${readAs}:${heading.toLowerCase() || column}`)
    .sort()
    .join();

/**
 * Returns whether a stored table has the headings of a new one, but was read with only some of its key columns. That
 * happens when a release learns a heading, or when a manager names a further column.
 */
export function hasFewerColumns(
  stored: TableReport | undefined,
  table: TableReport | undefined,
): boolean {
  if (!stored || !table || joinHeadings(stored.columns) !== joinHeadings(table.columns))
    return false;
  const readAsByColumn = new Map(
    table.columns.map(({ column, readAs }) => [column, readAs]),
  );
  return stored.columns.every(
    ({ column, readAs }) =>
      !KEY_COLUMNS.includes(readAs ?? "") || readAs === readAsByColumn.get(column),
  );
}
