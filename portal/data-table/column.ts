import type { ComponentChildren } from "preact";
import { formatMoney, getCurrencyDecimals } from "../language/format.ts";
import { locale } from "../language/language.ts";
import type { CellValue } from "./csv.ts";

export interface Column<Row> {
  /** Stands in the address while the table is sorted by it. */
  id: string;
  header: string;
  /** What is sorted, filtered and exported. */
  value: (row: Row) => CellValue;
  /** What is shown, if it is more than the value. */
  cell?: (row: Row) => ComponentChildren;
  /** The value is an amount in minor units, and the column has a sum. */
  currency?: string | ((row: Row) => string) | undefined;
  numeric?: true;
  /** Left out on phones. */
  wideOnly?: true;
  exportOnly?: boolean;
}

const getCurrency = <Row>({ currency }: Column<Row>, row: Row): string | undefined =>
  typeof currency === "function" ? currency(row) : currency;

export function formatValue<Row>(column: Column<Row>, row: Row): string {
  const value = column.value(row) ?? "";
  if (typeof value === "string") return value;
  const currency = getCurrency(column, row);
  return currency
    ? formatMoney(value, currency)
    : value.toLocaleString(locale(), { maximumFractionDigits: 10 });
}

/** Amounts are exported in major units. */
export function exportValue<Row>(column: Column<Row>, row: Row): CellValue {
  const [value, currency] = [column.value(row), getCurrency(column, row)];
  return currency && typeof value === "number"
    ? value / 10 ** getCurrencyDecimals(currency)
    : value;
}

/** One sum for each currency. */
export function formatSum<Row>(column: Column<Row>, rows: readonly Row[]): string {
  const sums = new Map<string, number>();
  for (const row of rows) {
    const currency = getCurrency(column, row);
    if (currency)
      sums.set(currency, (sums.get(currency) ?? 0) + Number(column.value(row) ?? 0));
  }
  return [...sums].map(([currency, sum]) => formatMoney(sum, currency)).join(" + ");
}
