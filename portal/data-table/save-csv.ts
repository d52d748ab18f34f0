import { saveBlob } from "../api/api.ts";
import { locale } from "../language/language.ts";
import { type Column, exportValue } from "./column.ts";
import { formatCsv } from "./csv.ts";

export function saveCsv<Row>(
  name: string,
  columns: readonly Column<Row>[],
  rows: readonly Row[],
): void {
  const records = rows.map((row) => columns.map((column) => exportValue(column, row)));
  const csv = formatCsv([columns.map(({ header }) => header), ...records], locale());
  saveBlob(`${name}.csv`, new Blob([csv], { type: "text/csv" }));
}
