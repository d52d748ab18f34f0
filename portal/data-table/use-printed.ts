import { useState } from "preact/hooks";
import { useIsPrinting } from "../print/print.tsx";

interface RowSource<Row> {
  /** The rows that were passed to the table, before filtering. */
  rows: readonly Row[];
  found: readonly Row[];
  selected: readonly Row[];
  loadAll: (() => Promise<readonly Row[]>) | undefined;
}

/**
 * Returns the rows to print: the selected rows, or else all rows that match the filter. `printedRows` is undefined
 * unless the page is being printed.
 */
export function usePrintedRows<Row>({
  rows,
  found: matchingRows,
  selected: selectedRows,
  loadAll,
}: RowSource<Row>) {
  const isPrinting = useIsPrinting();
  const [loaded, setLoaded] = useState<{ all: readonly Row[]; beside: readonly Row[] }>();
  const allRows = loaded?.beside === rows ? loaded.all : matchingRows;
  const rowsToPrint = selectedRows.length > 0 ? selectedRows : allRows;
  async function load(): Promise<void> {
    if (loadAll && selectedRows.length === 0)
      setLoaded({ all: await loadAll(), beside: rows });
  }
  return { printed: isPrinting ? rowsToPrint : undefined, load };
}
