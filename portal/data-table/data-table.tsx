/** The staff's table. Its filter and its order live in the address, as `q` and `sort`. */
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
import { usePrinted } from "./use-printed.ts";
import { useRows } from "./use-rows.ts";
import { t } from "./words.ts";

export type { Column } from "./column.ts";

const ROWS_AT_ONCE = 100;

interface Props<Row> {
  /** Names the table and its exported file. */
  label: string;
  rows: readonly Row[];
  rowId: (row: Row) => string;
  /** The first one names the row. */
  columns: readonly Column<Row>[];
  /** Buttons for the selected rows. Without it, rows can't be selected. */
  actions?: ((selected: Row[], clear: () => void) => ComponentChildren) | undefined;
  toolbar?: ComponentChildren;
  /** A column's id, after a minus for descending order. */
  initialSort?: string;
  /** The rows are one page of a list that the API filters, sorts and exports. */
  remote?: {
    count: string;
    sortable: readonly string[];
    exportAll: () => Promise<void>;
    loadAll: () => Promise<readonly Row[]>;
    isPartial: boolean;
    hasFilter?: true;
  };
}

/** How many rows a table showed after "More", so that Back can return to a later row. */
const drawnByPath = new Map<string, number>();

function useDrawnRows(path: string): [number, (rows: number) => void] {
  const [drawn, setDrawn] = useState(drawnByPath.get(path) ?? ROWS_AT_ONCE);
  if (drawn > ROWS_AT_ONCE) drawnByPath.set(path, drawn);
  return [drawn, setDrawn];
}

const cellClass = <Row,>({ numeric, currency, wideOnly }: Column<Row>): string =>
  `${numeric || currency ? "numeric" : ""} ${wideOnly ? "d-none d-md-table-cell" : ""}`;

export function DataTable<Row extends object>(props: Props<Row>): VNode {
  const { label, rows, rowId, actions, remote, initialSort = "" } = props;
  const columns = props.columns.filter(({ exportOnly }) => !exportOnly);
  const { path, query, route } = useLocation();
  const { q: filter = "", sort = initialSort } = query;
  const table = useRows({
    ...props,
    ...(remote ? { filter: "", sort: "" } : { filter, sort }),
  });
  const [drawn, setDrawn] = useDrawnRows(path);
  const matches = table.getRowModel().rows;
  const found = matches.map(({ original }) => original);
  // An action never reaches a row that the filter hides.
  const selected = matches
    .filter((row) => row.getIsSelected())
    .map(({ original }) => original);
  const isAllSelected = selected.length > 0 && selected.length === found.length;
  const count = remote?.count ?? t.shown({ rows: found.length, total: rows.length });
  const setQuery = (changes: Record<string, string>): void =>
    route(withQuery(path, { ...query, cursor: "", ...changes }), true);

  const { printed, load } = usePrinted({
    rows,
    found,
    selected,
    loadAll: remote?.loadAll,
  });
  const hasTicks = Boolean(actions) && !printed;
  const shown = printed ?? found.slice(0, drawn);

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
          {selected.length > 0 ? t.selected({ rows: selected.length }) : count}
        </span>
        {selected.length > 0 && actions?.(selected, () => table.resetRowSelection(true))}
        <ActionButton onClick={() => exportRows(props, found, selected)}>
          <Download aria-hidden="true" /> {t.export}
        </ActionButton>
        <PrintButton prepare={load} />
      </div>
      <div class="table-responsive position-relative rounded-bottom">
        <table class="table table-sm table-hover align-middle mb-0" aria-label={label}>
          <thead>
            <tr>
              {hasTicks && (
                <td class="tick">
                  <input
                    class="form-check-input"
                    type="checkbox"
                    aria-label={t.selectAll}
                    checked={isAllSelected}
                    indeterminate={selected.length > 0 && !isAllSelected}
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
            {shown.map((row) => (
              <tr key={rowId(row)}>
                {hasTicks && (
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
                  <td key={column.id} class={cellClass(column)}>
                    {column.cell ? column.cell(row) : formatValue(column, row)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
          {!remote && (
            <Sums columns={columns} rows={printed ?? found} hasTicks={hasTicks} />
          )}
        </table>
      </div>
      <Notes
        found={found.length}
        isPrintPartial={remote?.isPartial === true && printed === found}
      />
      {found.length > drawn && (
        <button
          type="button"
          class="btn btn-secondary m-2"
          onClick={() => setDrawn(drawn + ROWS_AT_ONCE)}
        >
          {common.more}
        </button>
      )}
    </div>
  );
}

async function exportRows<Row>(
  { label, columns, remote }: Props<Row>,
  found: Row[],
  selected: Row[],
): Promise<void> {
  if (remote && selected.length === 0) return remote.exportAll();
  saveCsv(label, columns, selected.length > 0 ? selected : found);
}

function Notes({
  found,
  isPrintPartial,
}: {
  found: number;
  isPrintPartial: boolean;
}): VNode | null {
  if (found === 0) return <p class="text-body-secondary text-center my-4">{t.none}</p>;
  return isPrintPartial ? <p class="small mt-1">{t.onlyPage({ rows: found })}</p> : null;
}

function Sums<Row>(props: {
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  hasTicks: boolean;
}): VNode | null {
  const { columns, rows } = props;
  if (rows.length < 2 || !columns.some(({ currency }) => currency)) return null;
  return (
    <tfoot class="fw-semibold">
      <tr>
        {props.hasTicks && <td />}
        {columns.map((column, index) => (
          <td key={column.id} class={cellClass(column)}>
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
    <th scope="col" class={cellClass(column)} aria-sort={order}>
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
