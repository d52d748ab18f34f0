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
  /** The filter text. A row matches if it contains all of its words. */
  filter: string;
  /** The id of the column to sort by. A leading minus means descending order, as in "-date". */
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
  const sortColumnId = columns.find(({ id }) => id === sort || `-${id}` === sort)?.id;
  return useTable<typeof features, Row>({
    features,
    // TanStack Table caches the values of each row. The array is copied when the columns change, so that the values are
    // recomputed.
    data: useMemo(() => [...rows], [rows, columns]),
    columns: useMemo(
      () =>
        columns.map(({ id, value }) => ({
          id,
          accessorFn: (row: Row) =>
            value(row) === "" ? undefined : (value(row) ?? undefined),
          sortUndefined: "last" as const,
          sortFn: (rowA: { original: Row }, rowB: { original: Row }) => {
            const [a, b] = [value(rowA.original), value(rowB.original)];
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
        sorting: sortColumnId ? [{ id: sortColumnId, desc: sortColumnId !== sort }] : [],
      }),
      [filter, sort, sortColumnId],
    ),
    // The filter's words may be in different columns. So the filter runs only for the first column, and tests the text
    // of the whole row.
    getColumnCanGlobalFilter: ({ id }) => id === columns[0]?.id,
    globalFilterFn: ({ original }) =>
      matches(columns.map((column) => formatValue(column, original)).join(" ")),
  });
}
