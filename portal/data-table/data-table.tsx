/**
 * The sortable, filterable table of the staff's views. The filter and the sort order are kept in the URL parameters `q`
 * and `sort`.
 */
import { ArrowDown, ArrowUp, Download } from "lucide-preact";
import type { ComponentChildren, VNode } from "preact";
import { useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { PrintButton } from "../print/print.tsx";
import { withQuery } from "../shell/address.ts";
import { ActionButton } from "../ui/button.tsx";
import { common } from "../ui/words.ts";
import { type Column, formatSum, formatValue } from "./column.ts";
import { saveCsv } from "./save-csv.ts";
import { usePrintedRows } from "./use-printed-rows.ts";
import { useRows } from "./use-rows.ts";
import { useSelection } from "./use-selection.ts";
import { t } from "./words.ts";

export type { Column } from "./column.ts";

const ROWS_PER_PAGE = 100;

interface Props<Row> {
  /** The table's accessible name, and the name of its exported file. */
  label: string;
  rows: readonly Row[];
  rowId: (row: Row) => string;
  /** The first column should identify the row, because its value labels the row's checkbox. */
  columns: readonly Column<Row>[];
  /** Renders the buttons for the selected rows. If this function is absent, rows can't be selected. */
  actions?: ((selectedRows: Row[], clear: () => void) => ComponentChildren) | undefined;
  toolbar?: ComponentChildren;
  /** The id of the column to sort by at first. A leading minus means descending order, as in "-date". */
  initialSort?: string;
  /** Set this if `rows` is only one page of a longer list. The API then does the filtering, sorting and exporting. */
  remote?: {
    count: string;
    sortable: readonly string[];
    exportAll: () => Promise<void>;
    loadAll: () => Promise<readonly Row[]>;
    isPartial: boolean;
    hasFilter?: true;
  };
}

/**
 * The number of rows that the user has revealed with "More", by URL path. It lets the browser's Back button return to a
 * row far down the table.
 */
const rowLimitByPath = new Map<string, number>();

function useRowLimit(path: string): [number, (rows: number) => void] {
  const [rowLimit, setRowLimit] = useState(rowLimitByPath.get(path) ?? ROWS_PER_PAGE);
  if (rowLimit > ROWS_PER_PAGE) rowLimitByPath.set(path, rowLimit);
  return [rowLimit, setRowLimit];
}

const getCellClass = <Row,>({
  numeric,
  currency,
  wideOnly,
  widestOnly,
  laptopOnly,
}: Column<Row>): string =>
  `${numeric || currency ? "numeric" : ""} ${wideOnly ? "d-none d-md-table-cell" : ""} ${widestOnly ? "widest-only" : ""} ${laptopOnly ? "laptop-only" : ""}`;

export function DataTable<Row extends object>(props: Props<Row>): VNode {
  const { label, rows, rowId, actions, remote, initialSort = "" } = props;
  const columns = props.columns.filter(({ exportOnly }) => !exportOnly);
  const { path, query, route } = useLocation();
  const { q: filter = "", sort = initialSort } = query;
  const table = useRows({
    ...props,
    ...(remote ? { filter: "", sort: "" } : { filter, sort }),
  });
  const [rowLimit, setRowLimit] = useRowLimit(path);
  const matches = table.getRowModel().rows;
  const matchingRows = matches.map(({ original }) => original);
  // Only rows that match the filter count as selected, so that an action never affects a row that the filter hides.
  const tickedRows = matches
    .filter((row) => row.getIsSelected())
    .map(({ original }) => original);
  const { selectedRows, isAllSelected, selectEveryPage } = useSelection({
    matchingRows,
    tickedRows,
    rowId,
    remote,
  });
  const count =
    remote?.count ?? t.shown({ rows: matchingRows.length, total: rows.length });
  const setQuery = (changes: Record<string, string>): void =>
    route(withQuery(path, { ...query, cursor: "", ...changes }), true);

  const { printedRows, load } = usePrintedRows({
    rows,
    matchingRows,
    selectedRows,
    loadAll: remote?.loadAll,
  });
  const hasCheckboxes = Boolean(actions) && !printedRows;
  const visibleRows = printedRows ?? matchingRows.slice(0, rowLimit);

  return (
    <div class="data-table card mb-3">
      <div class="data-table-bar d-flex flex-wrap align-items-center gap-2 p-2 border-bottom">
        {(!remote || remote.hasFilter) && (
          <input
            class="form-control form-control-sm"
            type="search"
            aria-label={t.filter}
            placeholder={t.filter}
            value={filter}
            onInput={({ currentTarget }) => setQuery({ q: currentTarget.value })}
          />
        )}
        {props.toolbar}
        <strong class="small d-none d-print-inline">{label}</strong>
        <span class="small text-body-secondary me-auto px-1" aria-live="polite">
          {selectedRows.length > 0 ? t.selected({ rows: selectedRows.length }) : count}
        </span>
        {selectEveryPage && (
          <ActionButton worksWhenRetired onClick={selectEveryPage}>
            {t.selectEveryPage({ count })}
          </ActionButton>
        )}
        {selectedRows.length > 0 &&
          actions?.(selectedRows, () => table.resetRowSelection(true))}
        <ActionButton
          worksWhenRetired
          onClick={() => exportRows(props, matchingRows, selectedRows)}
        >
          <Download aria-hidden="true" /> {t.export}
        </ActionButton>
        <PrintButton prepare={load} />
      </div>
      <div class="table-responsive position-relative rounded-bottom">
        <table class="table table-sm table-hover align-middle mb-0" aria-label={label}>
          <thead>
            <tr>
              {hasCheckboxes && (
                <td class="tick">
                  <input
                    class="form-check-input"
                    type="checkbox"
                    aria-label={t.selectAll}
                    checked={isAllSelected}
                    indeterminate={selectedRows.length > 0 && !isAllSelected}
                    onClick={() => table.toggleAllRowsSelected(!isAllSelected)}
                  />
                </td>
              )}
              {columns.map((column) => (
                <Header
                  key={column.id}
                  column={column}
                  sort={sort}
                  onSort={
                    !remote || remote.sortable.includes(column.id)
                      ? (next) => setQuery({ sort: next })
                      : undefined
                  }
                />
              ))}
            </tr>
          </thead>
          <tbody>
            {visibleRows.map((row) => (
              <tr key={rowId(row)}>
                {hasCheckboxes && (
                  <td class="tick">
                    <input
                      class="form-check-input"
                      type="checkbox"
                      aria-label={t.select({
                        name: String(columns[0]?.value(row)),
                      })}
                      checked={table.getRow(rowId(row)).getIsSelected()}
                      onClick={table.getRow(rowId(row)).getToggleSelectedHandler()}
                    />
                  </td>
                )}
                {columns.map((column) => (
                  <td key={column.id} class={getCellClass(column)}>
                    {column.cell ? column.cell(row) : formatValue(column, row)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
          {!remote && (
            <SumRow
              columns={columns}
              rows={printedRows ?? matchingRows}
              hasCheckboxes={hasCheckboxes}
            />
          )}
        </table>
      </div>
      <TableNotice
        matchCount={matchingRows.length}
        isPrintPartial={remote?.isPartial === true && printedRows === matchingRows}
      />
      {matchingRows.length > rowLimit && (
        <button
          type="button"
          class="btn btn-secondary m-2"
          onClick={() => setRowLimit(rowLimit + ROWS_PER_PAGE)}
        >
          {common.more}
        </button>
      )}
    </div>
  );
}

async function exportRows<Row>(
  { label, columns, remote }: Props<Row>,
  matchingRows: Row[],
  selectedRows: Row[],
): Promise<void> {
  if (remote && selectedRows.length === 0) return remote.exportAll();
  saveCsv(label, columns, selectedRows.length > 0 ? selectedRows : matchingRows);
}

function TableNotice({
  matchCount,
  isPrintPartial,
}: {
  matchCount: number;
  isPrintPartial: boolean;
}): VNode | null {
  if (matchCount === 0)
    return <p class="text-body-secondary text-center my-4">{t.none}</p>;
  return isPrintPartial ? (
    <p class="small mt-1">{t.onlyPage({ rows: matchCount })}</p>
  ) : null;
}

function SumRow<Row>(props: {
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  hasCheckboxes: boolean;
}): VNode | null {
  const { columns, rows } = props;
  if (rows.length < 2 || !columns.some(({ currency }) => currency)) return null;
  return (
    <tfoot class="fw-semibold">
      <tr>
        {props.hasCheckboxes && <td />}
        {columns.map((column, index) => (
          <td key={column.id} class={getCellClass(column)}>
            {index === 0 ? t.sum : formatSum(column, rows)}
          </td>
        ))}
      </tr>
    </tfoot>
  );
}

function Header<Row>(props: {
  column: Column<Row>;
  sort: string;
  onSort: ((sort: string) => void) | undefined;
}): VNode {
  const { column, sort, onSort } = props;
  const { id, header } = column;
  const order = sort === id ? "ascending" : sort === `-${id}` ? "descending" : undefined;
  return (
    <th scope="col" class={getCellClass(column)} aria-sort={order}>
      {onSort && header ? (
        <button type="button" onClick={() => onSort(sort === id ? `-${id}` : id)}>
          {header}
          {order === "ascending" && <ArrowUp aria-hidden="true" />}
          {order === "descending" && <ArrowDown aria-hidden="true" />}
        </button>
      ) : (
        header
      )}
    </th>
  );
}
