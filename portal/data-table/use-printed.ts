import { useState } from "preact/hooks";
import { useIsPrinting } from "../print/print.tsx";

interface Source<Row> {
  /** As the table got them. */
  rows: readonly Row[];
  found: readonly Row[];
  selected: readonly Row[];
  loadAll: (() => Promise<readonly Row[]>) | undefined;
}

/** Paper gets the selected rows, or else all that fit the filter. `printed` is undefined on a screen. */
export function usePrinted<Row>({ rows, found, selected, loadAll }: Source<Row>) {
  const isPrinting = useIsPrinting();
  const [loaded, setLoaded] = useState<{ all: readonly Row[]; beside: readonly Row[] }>();
  const whole = loaded?.beside === rows ? loaded.all : found;
  const chosen = selected.length > 0 ? selected : whole;
  async function load(): Promise<void> {
    if (loadAll && selected.length === 0)
      setLoaded({ all: await loadAll(), beside: rows });
  }
  return { printed: isPrinting ? chosen : undefined, load };
}
