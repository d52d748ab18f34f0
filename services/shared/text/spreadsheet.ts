/** Tables that spreadsheet programs open directly. */
import { type Options, stringify } from "csv-stringify/sync";
import Type from "typebox";
import { inChunks } from "#backbone/basics";
import { decimal } from "#shared/money";

/** Parameters of a route that returns a table, and their sources. */
export const sheetParams = {
  acceptLanguage: Type.Optional(
    Type.String({
      description:
        "Languages with decimal commas get semicolons between columns, as their spreadsheet programs expect; others get commas.",
    }),
  ),
};
export const sheetHeaders = { acceptLanguage: "accept-language" } as const;

/** Decided by the first language. Asked for each number: `toLocaleString` keeps its format, a new one takes 0.1 ms. */
function hasDecimalComma(acceptLanguage: string): boolean {
  const [first = ""] = acceptLanguage.split(/[,;]/);
  try {
    return (0.5).toLocaleString(first.trim()).includes(",");
  } catch {
    return false;
  }
}

/**
 * Formats "12.50" so that the reader's spreadsheet program recognises a number. With decimal commas it would read a
 * date.
 */
export const sheetNumber = (decimal: string, acceptLanguage = ""): string =>
  hasDecimalComma(acceptLanguage) ? decimal.replace(".", ",") : decimal;

/** Converts minor units to `90.00`, because people read these tables and transfer money manually. */
export const sheetSums = (
  currency: string,
  amounts: Readonly<Record<string, number>>,
  acceptLanguage?: string,
): Record<string, string> =>
  Object.fromEntries(
    Object.entries(amounts).map(([name, amount]) => [
      name,
      sheetNumber(decimal({ amount, currency }), acceptLanguage),
    ]),
  );

const optionsOf = (columns: readonly string[], acceptLanguage: string): Options => ({
  columns: [...columns],
  delimiter: hasDecimalComma(acceptLanguage) ? ";" : ",",
  escape_formulas: true,
  record_delimiter: "windows",
});

/** Converts formulas to text, and adds a byte order mark to indicate UTF-8. */
export const sheetOf = (
  rows: readonly object[],
  columns: readonly string[],
  acceptLanguage = "",
): string =>
  stringify([...rows], {
    ...optionsOf(columns, acceptLanguage),
    bom: true,
    header: true,
  });

/** A row may contain long texts, and formatting its dates and sums is slow. */
const ROWS_AT_ONCE = 100;

/** Like `sheetOf`, for thousands of rows: other requests are served in between. */
export async function longSheetOf<T>(
  items: readonly T[],
  columns: readonly string[],
  rowOf: (item: T) => object,
  acceptLanguage = "",
): Promise<string> {
  const options = optionsOf(columns, acceptLanguage);
  let sheet = sheetOf([], columns, acceptLanguage);
  for await (const some of inChunks(items, ROWS_AT_ONCE))
    sheet += stringify(some.map(rowOf), options);
  return sheet;
}
