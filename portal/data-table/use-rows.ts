/** Filters, sorts and selects the rows of a table. */
import {
  columnFilteringFeature,
  createFilteredRowModel,
  createSortedRowModel,
  globalFilteringFeature,
  type PreactTable,
  rowSelectionFeature,
  rowSortingFeature,
  tableFeatures,
  useTable,
} from "@tanstack/preact-table";
import { useMemo } from "preact/hooks";
import { locale } from "../language/language.ts";
import { type Column, formatValue } from "./column.ts";
import { toMatcher } from "./matcher.ts";

const features = tableFeatures({
  columnFilteringFeature,
  globalFilteringFeature,
  rowSelectionFeature,
  rowSortingFeature,
  filteredRowModel: createFilteredRowModel(),
  sortedRowModel: createSortedRowModel(),
});

interface Options<Row> {
  rows: readonly Row[];
  columns: readonly Column<Row>[];
  rowId: (row: Row) => string;
  /** Words that must all occur in a row. */
  filter: string;
  /** A column's id, after a minus for descending order. */
  sort: string;
}

export function useRows<Row extends object>({
  rows,
  columns,
  rowId,
  filter,
  sort,
}: Options<Row>): PreactTable<typeof features, Row> {
  const { compare } = new Intl.Collator(locale(), { numeric: true });
  const matches = toMatcher(filter);
  const sorted = columns.find(({ id }) => id === sort || `-${id}` === sort)?.id;
  return useTable<typeof features, Row>({
    features,
    // The table keeps the values of its rows, which other columns may compute differently.
    data: useMemo(() => [...rows], [rows, columns]),
    columns: useMemo(
      () =>
        columns.map(({ id, value }) => ({
          id,
          accessorFn: (row: Row) =>
            value(row) === "" ? undefined : (value(row) ?? undefined),
          sortUndefined: "last" as const,
          sortFn: (one: { original: Row }, other: { original: Row }) => {
            const [a, b] = [value(one.original), value(other.original)];
            return typeof a === "number" && typeof b === "number"
              ? a - b
              : compare(String(a), String(b));
          },
        })),
      [columns],
    ),
    getRowId: rowId,
    state: useMemo(
      () => ({
        globalFilter: filter,
        sorting: sorted ? [{ id: sorted, desc: sorted !== sort }] : [],
      }),
      [filter, sort, sorted],
    ),
    // The words may stand in different columns, so each row is tested once as a whole.
    getColumnCanGlobalFilter: ({ id }) => id === columns[0]?.id,
    globalFilterFn: ({ original }) =>
      matches(columns.map((column) => formatValue(column, original)).join(" ")),
  });
}
