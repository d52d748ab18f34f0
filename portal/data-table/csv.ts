/** The same dialect as the API's exports, which spreadsheet programs open directly. */
export type CellValue = string | number | null | undefined;

/** Spreadsheet programs run a text that begins with one of these, also in its full-width form. */
const FORMULA = /^[=+\-@\t\r＝＋－＠]/;

export function formatCsv(
  records: readonly (readonly CellValue[])[],
  locale: string,
): string {
  const hasDecimalComma = (0.5).toLocaleString(locale).includes(",");
  function formatCell(value: CellValue): string {
    if (typeof value === "number")
      return String(value).replace(".", hasDecimalComma ? "," : ".");
    const text = (value ?? "").replace(FORMULA, "'$&");
    return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  }
  const lines = records.map((cells) =>
    cells.map(formatCell).join(hasDecimalComma ? ";" : ","),
  );
  return `\uFEFF${lines.join("\r\n")}\r\n`;
}
