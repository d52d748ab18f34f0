/**
 * Writes CSV files that spreadsheet programs can open directly, with the delimiter and decimal mark of the user's
 * language.
 */
import { type Options, stringify } from "csv-stringify/sync";
import Type from "typebox";
import { inChunks } from "#backbone/basics";
import { toDecimalString } from "#shared/money";

/** The parameters of a route that returns a CSV file. `csvHeaders` fills them from the request's headers. */
export const csvParams = {
  acceptLanguage: Type.Optional(
    Type.String({
      description:
        "The user's language, which selects the delimiter that their spreadsheet application expects. Languages with a decimal comma get semicolons between the columns, and other languages get commas.",
    }),
  ),
};
export const csvHeaders = { acceptLanguage: "accept-language" } as const;

/**
 * Returns whether the first language in an `Accept-Language` header uses a decimal comma. This runs for every number,
 * so it uses `toLocaleString`, which caches its formatter. Creating a new formatter would take 0.1 ms each time.
 */
function hasDecimalComma(acceptLanguage: string): boolean {
  const [firstLanguage = ""] = acceptLanguage.split(/[,;]/);
  try {
    return (0.5).toLocaleString(firstLanguage.trim()).includes(",");
  } catch {
    return false;
  }
}

/**
 * Gives a number such as "12.50" the decimal mark of the user's language. A spreadsheet program that expects decimal
 * commas would otherwise read the number as a date.
 */
export const formatCsvNumber = (decimal: string, acceptLanguage = ""): string =>
  hasDecimalComma(acceptLanguage) ? decimal.replace(".", ",") : decimal;

/**
 * Converts amounts from minor units to decimal strings, such as 9000 cents to `90.00`. People read these CSV files and
 * copy the amounts by hand, so minor units would mislead them.
 */
export const formatCsvAmounts = (
  currency: string,
  amounts: Readonly<Record<string, number>>,
  acceptLanguage?: string,
): Record<string, string> =>
  Object.fromEntries(
    Object.entries(amounts).map(([name, amount]) => [
      name,
      formatCsvNumber(toDecimalString({ amount, currency }), acceptLanguage),
    ]),
  );

const buildCsvOptions = (
  columns: readonly string[],
  acceptLanguage: string,
): Options => ({
  columns: [...columns],
  delimiter: hasDecimalComma(acceptLanguage) ? ";" : ",",
  escape_formulas: true,
  record_delimiter: "windows",
});

/**
 * Returns the rows as a CSV file with a header line. Cells that look like formulas are escaped, and a byte order mark
 * tells spreadsheet programs that the file is UTF-8.
 */
export const formatCsv = (
  rows: readonly object[],
  columns: readonly string[],
  acceptLanguage = "",
): string =>
  stringify([...rows], {
    ...buildCsvOptions(columns, acceptLanguage),
    bom: true,
    header: true,
  });

/**
 * The number of rows that are formatted before yielding to the event loop. It is small, because a row may contain long
 * texts, and formatting its dates and amounts is slow.
 */
const ROWS_PER_CHUNK = 100;

/**
 * Returns thousands of items as a CSV file with a header line. It works in chunks, so that other requests are served in
 * between.
 */
export async function formatLargeCsv<T>(
  items: readonly T[],
  columns: readonly string[],
  toRow: (item: T) => object,
  acceptLanguage = "",
): Promise<string> {
  const options = buildCsvOptions(columns, acceptLanguage);
  let csv = formatCsv([], columns, acceptLanguage);
  for await (const chunk of inChunks(items, ROWS_PER_CHUNK))
    csv += stringify(chunk.map(toRow), options);
  return csv;
}
