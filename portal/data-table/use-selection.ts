import { useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";

interface RowSource<Row> {
  matchingRows: readonly Row[];
  tickedRows: Row[];
  rowId: (row: Row) => string;
  remote: { isPartial: boolean; loadAll: () => Promise<readonly Row[]> } | undefined;
}

/**
 * Returns the selected rows. While all rows of a page are ticked, `selectEveryPage` extends the selection to the other
 * pages. Any other choice of rows ends that.
 */
export function useSelection<Row>({
  matchingRows,
  tickedRows,
  rowId,
  remote,
}: RowSource<Row>) {
  const isAllSelected =
    tickedRows.length > 0 && tickedRows.length === matchingRows.length;
  const [allRows, setAllRows] = useState<readonly Row[]>();
  const { url } = useLocation();
  useLayoutEffect(() => setAllRows(undefined), [isAllSelected, url]);
  const shownRows = new Map(matchingRows.map((row) => [rowId(row), row]));
  return {
    isAllSelected,
    selectedRows: allRows?.map((row) => shownRows.get(rowId(row)) ?? row) ?? tickedRows,
    selectEveryPage:
      remote?.isPartial && isAllSelected && !allRows
        ? async () => setAllRows(await remote.loadAll())
        : undefined,
  };
}
