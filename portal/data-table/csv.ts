/** Formats CSV in the same dialect as the API's exports, which spreadsheet programs open directly. */
export type CellValue = string | number | null | undefined;

/**
 * Matches the first characters that make spreadsheet programs run a cell as a formula, including their full-width
 * forms. Such a cell gets a leading apostrophe.
 */
const FORMULA_PREFIX = /^[=+\-@\t\r＝＋－＠]/;

export function formatCsv(
  records: readonly (readonly CellValue[])[],
  locale: string,
): string {
  const hasDecimalComma = (0.5).toLocaleString(locale).includes(",");
  function formatCell(value: CellValue): string {
    if (typeof value === "number")
      return String(value).replace(".", hasDecimalComma ? "," : ".");
    const text = (value ?? "").replace(FORMULA_PREFIX, "'$&");
    return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  }
  const lines = records.map((cells) =>
    cells.map(formatCell).join(hasDecimalComma ? ";" : ","),
  );
  return `\uFEFF${lines.join("\r\n")}\r\n`;
}
