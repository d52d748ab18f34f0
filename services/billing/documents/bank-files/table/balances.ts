/**
 * Reads the balances of a bank's CSV or .xlsx export, either from a column or from lines above, between and below the
 * payment rows. The functions are pure.
 */

import type { CellReader } from "#shared/tables/cells";
import { createFinding } from "#shared/tables/findings";
import {
  type Cell,
  type Line,
  listFilledCells,
  toColumnIndex,
} from "#shared/tables/grid";
import { type Statement, sumAmounts } from "../parsed-statement.ts";
import { type BankTable, findColumn, type PaymentRow, throwInvalidLine } from "./rows.ts";
import { type BalanceLabel, isDebit, parseBalanceLabel } from "./words.ts";

interface BalanceRow {
  line: number;
  day: string;
  amount: number;
  balance: number | undefined;
}

/** Returns the first row whose balance is not the previous balance plus the amounts since then. */
function findMismatch(
  rows: readonly BalanceRow[],
  normalize = (n: number) => n,
): BalanceRow | undefined {
  let previousBalance: number | undefined;
  let sumSinceBalance = 0;
  for (const row of rows) {
    sumSinceBalance += row.amount;
    if (row.balance === undefined) continue;
    if (
      previousBalance !== undefined &&
      normalize(row.balance - previousBalance) !== normalize(sumSinceBalance)
    )
      return row;
    [previousBalance, sumSinceBalance] = [row.balance, 0];
  }
  return undefined;
}

/**
 * Returns the rows in chronological order, or undefined if the order can't be determined. Banks put the newest row
 * first or last. If all rows have the same day, only the balances show which order is right.
 */
function sortByTime(rows: readonly BalanceRow[]): readonly BalanceRow[] | undefined {
  const [from = "", to = ""] = [rows[0]?.day, rows.at(-1)?.day];
  const orders = [
    ...(from <= to ? [rows] : []),
    ...(from >= to ? [rows.toReversed()] : []),
  ];
  // Use the first order in which the balances add up. Only the newest row must have a balance, because some banks give
  // a balance only in each day's last row.
  const consistentOrder = orders.find(
    (order) => order.at(-1)?.balance !== undefined && !findMismatch(order),
  );
  if (consistentOrder || rows.some(({ balance }) => balance === undefined))
    return consistentOrder;
  const unsignedOrder = orders.find((order) => !findMismatch(order, Math.abs));
  if (unsignedOrder)
    throwInvalidLine(
      findMismatch(unsignedOrder)?.line ?? 1,
      createFinding(
        "BANK_DIRECTION_MISSING",
        "The balance moves against the sign of the amount. Name the column that tells debits from credits, as in columns=direction:C.",
      ),
    );
  return orders[0];
}

function readBalanceColumn(rows: readonly BalanceRow[]): Statement["balances"] {
  const order = sortByTime(rows) ?? [];
  const index = order.findIndex(({ balance }) => balance !== undefined);
  const [firstBalance, closing] = [order[index]?.balance, order.at(-1)?.balance];
  if (firstBalance === undefined || closing === undefined) return null;
  return { opening: firstBalance - sumAmounts(order.slice(0, index + 1)), closing };
}

export interface BalanceLine {
  kind: BalanceLabel["kind"];
  day: string | undefined;
  amount: number;
}

const readValidCells = <T>(read: CellReader<T>, cells: readonly Cell[]): T[] =>
  cells.map(read).flatMap((result) => ("value" in result ? [result.value] : []));

/** Splits a cell such as `250,00 S` into two cells: the amount, and the mark for debit or credit. */
const splitDirection = (cell: Cell): Cell[] =>
  cell.number || cell.day
    ? [cell]
    : cell.text.split(/ (?=(?:[SHCD]|[CD]R)$)/i).map((text) => ({ text }));

/**
 * Reads the balances from labelled lines outside the payment rows, such as `Closing balance: 250.00`. A line with an
 * ambiguous amount is skipped, and does not cause the file to be rejected.
 */
export function readBalanceLines(
  table: BankTable,
  paymentRows: readonly PaymentRow[],
): BalanceLine[] {
  const findColumnIndex = (name: Parameters<typeof findColumn>[1]): number =>
    toColumnIndex(findColumn(table, name)?.column ?? "");
  const collectCells = (...columnIndexes: number[]): Cell[] =>
    paymentRows
      .slice(0, 1_000)
      .flatMap(({ cells }) => columnIndexes.flatMap((index) => cells[index] ?? []));
  const readDay = table.createReader("date", collectCells(findColumnIndex("day")));
  const readAmount = table.createReader(
    "amount",
    collectCells(
      findColumnIndex("amount"),
      findColumnIndex("credit"),
      findColumnIndex("debit"),
    ),
  );
  const readLine = (line: Line): BalanceLine[] => {
    const [label, secondLabel] = listFilledCells(line).flatMap(
      ({ text }) => parseBalanceLabel(text) ?? [],
    );
    if (!label || secondLabel) return [];
    const cells = [
      ...label.values.map((text) => ({ text })),
      ...listFilledCells(line),
    ].flatMap(splitDirection);
    const nonDateCells = cells.filter((cell) => !("value" in readDay(cell)));
    const row = line.line > table.report.headerLine ? line.cells : [];
    const [balance, debit] = (["balance", "debit"] as const).map(
      (name) => readValidCells(readAmount, [row[findColumnIndex(name)] ?? []].flat())[0],
    );
    const [amount, secondAmount] = new Set(
      balance === undefined ? readValidCells(readAmount, nonDateCells) : [balance],
    );
    // Skip a line without exactly one amount. Also skip a positive amount in the debit column, because its sign is
    // unclear: it may be an overdraft, or a positive balance that happens to be in that column.
    if (
      amount === undefined ||
      secondAmount !== undefined ||
      (amount > 0 && amount === debit)
    )
      return [];
    const isOverdrawn = cells.some(({ text }) => isDebit(text));
    const [day] = readValidCells(readDay, cells);
    return [{ kind: label.kind, day, amount: isOverdrawn ? -Math.abs(amount) : amount }];
  };
  const tableLines = new Set(paymentRows.map(({ line }) => line)).add(
    table.report.headerLine,
  );
  return table.lines.filter(({ line }) => !tableLines.has(line)).flatMap(readLine);
}

/**
 * Returns the last of the balance lines if all of them give the same amount. Returns undefined if the amounts differ,
 * for example because each page of the export has its own balance line.
 */
const pickUnambiguous = (lines: readonly BalanceLine[]): BalanceLine | undefined =>
  new Set(lines.map(({ amount }) => amount)).size === 1 ? lines.at(-1) : undefined;

/**
 * Determines the opening and closing balance of an export, from its balance column or else from its labelled balance
 * lines.
 * @param paymentRows the rows of one account
 * @throws StatementInvalidError if the balances show that an amount has the wrong sign
 */
export function readBalances(
  paymentRows: readonly PaymentRow[],
  lines: readonly BalanceLine[],
): Pick<Statement, "balances" | "closing"> {
  const bookedRows = paymentRows.filter(({ entries }) => !entries[0]?.pending);
  if (new Set(bookedRows.map(({ entries }) => entries[0]?.currency)).size > 1)
    return { balances: null };
  const rows = bookedRows.map(({ line, entries, balance }) => ({
    line,
    day: entries[0]?.day ?? "",
    amount: sumAmounts(entries),
    balance,
  }));
  const lastDay =
    rows
      .map(({ day }) => day)
      .sort()
      .at(-1) ?? "";
  const opening = pickUnambiguous(lines.filter(({ kind }) => kind === "opening"));
  const expectedClosing = opening && opening.amount + sumAmounts(rows);
  const finalLines = lines.filter(({ day = lastDay }) => day >= lastDay);
  // A line that is labelled only "balance" (kind `plain`) often gives the balance at the time of the download, which
  // may be months after the last row. So it counts as the closing balance only if it has a date, or if it equals the
  // opening balance plus all rows.
  const closingLine =
    pickUnambiguous(finalLines.filter(({ kind }) => kind === "closing")) ??
    pickUnambiguous(
      finalLines.filter(
        ({ kind, day, amount }) =>
          kind === "plain" && (day || amount === expectedClosing),
      ),
    );
  const hasBothBalances =
    opening &&
    closingLine &&
    (closingLine.kind === "closing" || closingLine.amount === expectedClosing);
  const balances =
    readBalanceColumn(rows) ??
    (hasBothBalances ? { opening: opening.amount, closing: closingLine.amount } : null);
  const amount = balances?.closing ?? closingLine?.amount;
  const day = (closingLine?.amount === amount && closingLine?.day) || lastDay;
  return {
    balances,
    ...(amount !== undefined && day !== "" && { closing: { day, amount } }),
  };
}
