/** Reads an export's balances: from a column, or from lines above, between and below its rows. Pure. */

import type { ReadCell } from "#shared/tables/cells";
import { finding } from "#shared/tables/findings";
import { type Cell, filledOf, indexOfLetter, type Line } from "#shared/tables/grid";
import { type Statement, sumOf } from "../credit.ts";
import { columnOf, type Export, fail, type Movement } from "./rows.ts";
import { type BalanceLabel, isDebit, parseBalanceLabel } from "./words.ts";

interface Step {
  line: number;
  day: string;
  amount: number;
  balance: number | undefined;
}

/** The first row whose balance does not follow from the previous balance and the amounts since. */
function findBreak(steps: readonly Step[], sized = (n: number) => n): Step | undefined {
  let before: number | undefined;
  let moved = 0;
  for (const step of steps) {
    moved += step.amount;
    if (step.balance === undefined) continue;
    if (before !== undefined && sized(step.balance - before) !== sized(moved))
      return step;
    [before, moved] = [step.balance, 0];
  }
  return undefined;
}

/** Banks put the newest row first or last. Within one day, only the balances tell which. */
function sortByTime(steps: readonly Step[]): readonly Step[] | undefined {
  const [from = "", to = ""] = [steps[0]?.day, steps.at(-1)?.day];
  const orders = [
    ...(from <= to ? [steps] : []),
    ...(from >= to ? [steps.toReversed()] : []),
  ];
  // Some banks give the balance only in each day's last row.
  const whole = orders.find(
    (order) => order.at(-1)?.balance !== undefined && !findBreak(order),
  );
  if (whole || steps.some(({ balance }) => balance === undefined)) return whole;
  const unsigned = orders.find((order) => !findBreak(order, Math.abs));
  if (unsigned)
    fail(
      findBreak(unsigned)?.line ?? 1,
      finding(
        "BANK_DIRECTION_MISSING",
        "The balance moves against the sign of the amount. Name the column that tells debits from credits, as in columns=direction:C.",
      ),
    );
  return orders[0];
}

function readColumn(steps: readonly Step[]): Statement["balances"] {
  const order = sortByTime(steps) ?? [];
  const at = order.findIndex(({ balance }) => balance !== undefined);
  const [first, closing] = [order[at]?.balance, order.at(-1)?.balance];
  if (first === undefined || closing === undefined) return null;
  return { opening: first - sumOf(order.slice(0, at + 1)), closing };
}

export interface BalanceLine {
  kind: BalanceLabel["kind"];
  day: string | undefined;
  amount: number;
}

const readAll = <T>(read: ReadCell<T>, cells: readonly Cell[]): T[] =>
  cells.map(read).flatMap((found) => ("value" in found ? [found.value] : []));

/** `250,00 S` as two cells. */
const splitDirection = (cell: Cell): Cell[] =>
  cell.number || cell.day
    ? [cell]
    : cell.text.split(/ (?=(?:[SHCD]|[CD]R)$)/i).map((text) => ({ text }));

/** A line whose amount is ambiguous gives no balance, and does not refuse the file. */
export function readBalanceLines(
  table: Export,
  movements: readonly Movement[],
): BalanceLine[] {
  const locate = (name: Parameters<typeof columnOf>[1]): number =>
    indexOfLetter(columnOf(table, name)?.column ?? "");
  const collect = (...places: number[]): Cell[] =>
    movements
      .slice(0, 1_000)
      .flatMap(({ cells }) => places.flatMap((at) => cells[at] ?? []));
  const readDay = table.createReader("date", collect(locate("day")));
  const readAmount = table.createReader(
    "amount",
    collect(locate("amount"), locate("credit"), locate("debit")),
  );
  const read = (line: Line): BalanceLine[] => {
    const [label, second] = filledOf(line).flatMap(
      ({ text }) => parseBalanceLabel(text) ?? [],
    );
    if (!label || second) return [];
    const cells = [...label.values.map((text) => ({ text })), ...filledOf(line)].flatMap(
      splitDirection,
    );
    const numbers = cells.filter((cell) => !("value" in readDay(cell)));
    const row = line.line > table.report.headerLine ? line.cells : [];
    const [balance, debit] = (["balance", "debit"] as const).map(
      (name) => readAll(readAmount, [row[locate(name)] ?? []].flat())[0],
    );
    const [amount, other] = new Set(
      balance === undefined ? readAll(readAmount, numbers) : [balance],
    );
    // Among the debits, it may be an overdraft, or stand there by chance.
    if (amount === undefined || other !== undefined || (amount > 0 && amount === debit))
      return [];
    const isOverdrawn = cells.some(({ text }) => isDebit(text));
    const [day] = readAll(readDay, cells);
    return [{ kind: label.kind, day, amount: isOverdrawn ? -Math.abs(amount) : amount }];
  };
  const rows = new Set(movements.map(({ line }) => line)).add(table.report.headerLine);
  return table.lines.filter(({ line }) => !rows.has(line)).flatMap(read);
}

/** undefined if the lines disagree, as those of several pages do. */
const single = (lines: readonly BalanceLine[]): BalanceLine | undefined =>
  new Set(lines.map(({ amount }) => amount)).size === 1 ? lines.at(-1) : undefined;

/** @param movements of one account @throws StatementInvalidError if the balances prove a sign wrong */
export function readBalances(
  movements: readonly Movement[],
  lines: readonly BalanceLine[],
): Pick<Statement, "balances" | "closing"> {
  const booked = movements.filter(({ entries }) => !entries[0]?.pending);
  if (new Set(booked.map(({ entries }) => entries[0]?.currency)).size > 1)
    return { balances: null };
  const steps = booked.map(({ line, entries, balance }) => ({
    line,
    day: entries[0]?.day ?? "",
    amount: sumOf(entries),
    balance,
  }));
  const lastDay =
    steps
      .map(({ day }) => day)
      .sort()
      .at(-1) ?? "";
  const opening = single(lines.filter(({ kind }) => kind === "opening"));
  const expected = opening && opening.amount + sumOf(steps);
  const atEnd = lines.filter(({ day = lastDay }) => day >= lastDay);
  // A plain "balance" is often that of the download, which may be months after the last row.
  const end =
    single(atEnd.filter(({ kind }) => kind === "closing")) ??
    single(
      atEnd.filter(
        ({ kind, day, amount }) => kind === "plain" && (day || amount === expected),
      ),
    );
  const isPair = opening && end && (end.kind === "closing" || end.amount === expected);
  const balances =
    readColumn(steps) ??
    (isPair ? { opening: opening.amount, closing: end.amount } : null);
  const amount = balances?.closing ?? end?.amount;
  const day = (end?.amount === amount && end?.day) || lastDay;
  return {
    balances,
    ...(amount !== undefined && day !== "" && { closing: { day, amount } }),
  };
}
