import { useState } from "preact/hooks";
import { useIsPrinting } from "../print/print.tsx";

interface RowSource<Row> {
  /** The rows that were passed to the table, before filtering. */
  rows: readonly Row[];
  matchingRows: readonly Row[];
  selectedRows: readonly Row[];
  loadAll: (() => Promise<readonly Row[]>) | undefined;
}

/**
 * Returns the rows to print: the selected rows, or else all rows that match the filter. `printedRows` is undefined
 * unless the page is being printed.
 */
export function usePrintedRows<Row>({
  rows,
  matchingRows,
  selectedRows,
  loadAll,
}: RowSource<Row>) {
  const isPrinting = useIsPrinting();
  const [loaded, setLoaded] = useState<{
    allRows: readonly Row[];
    loadedForRows: readonly Row[];
  }>();
  const allRows = loaded?.loadedForRows === rows ? loaded.allRows : matchingRows;
  const rowsToPrint = selectedRows.length > 0 ? selectedRows : allRows;
  async function load(): Promise<void> {
    if (loadAll && selectedRows.length === 0)
      setLoaded({ allRows: await loadAll(), loadedForRows: rows });
  }
  return { printedRows: isPrinting ? rowsToPrint : undefined, load };
}
