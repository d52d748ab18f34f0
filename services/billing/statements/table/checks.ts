/** Looks for proof that an export's rows were misread as a whole. Pure. */
import { indexOfLetter } from "#shared/tables/grid";
import { IGNORED } from "#shared/tables/header";
import { REPEATED_HEADER } from "#shared/tables/other-lines";
import { secondValue } from "#shared/tables/read-table";
import { type Statement, sumOf } from "../credit.ts";
import { columnOf, type Export, fail, type Movement } from "./rows.ts";
import { isDebit } from "./words.ts";

/** Two columns may have a heading for the same thing. That is harmless only while they agree. */
export function checkRivals({ leftOut, report }: Export): void {
  for (const name of ["day", "amount", "credit", "debit"]) {
    const letters = report.columns
      .filter(({ readAs }) => readAs === name)
      .map(({ column }) => column);
    if (leftOut.some(({ reason }) => reason === secondValue(name)))
      fail(
        Math.max(1, report.headerLine),
        `The ${name} may be in column ${letters.join(" or ")}; choose with columns=${name}:${letters[0]}.`,
      );
  }
}

/** Without this, an export whose direction stands in an unknown column would turn every debit into a payment. */
export function checkSigns(table: Export, movements: readonly Movement[]): void {
  const isTold = columnOf(table, "direction") ?? columnOf(table, "debit");
  if (isTold || movements.some(({ entries }) => (entries[0]?.amount ?? 0) < 0)) return;
  for (const { column, readAs, reason } of table.report.columns) {
    if (reason === IGNORED || (readAs !== null && readAs !== "kind")) continue;
    const at = indexOfLetter(column);
    const debit = movements.find(({ cells }) => isDebit(cells[at]?.text));
    if (debit)
      fail(
        debit.line,
        `No amount has a minus, but column ${column} may say that this is a debit. Send columns=direction:${column} or columns=ignore:${column}.`,
      );
  }
}

/** A header that is repeated may begin a page, where an equal row is another payment, or an export, where it is the same. */
export function checkOneExport(
  { leftOut }: Export,
  movements: readonly Movement[],
): void {
  const headers = leftOut
    .filter(({ reason }) => reason === REPEATED_HEADER)
    .map(({ path }) => Number(path.split(" ")[1]));
  if (headers.length === 0) return;
  const parts = new Map<string, number>();
  let part = 0;
  for (const { line, entries, balance } of movements) {
    while (line > (headers[part] ?? line)) part++;
    const key = JSON.stringify([entries[0]?.amount, entries[0]?.identity, balance]);
    if ((parts.get(key) ?? part) !== part)
      fail(
        line,
        "The same payment stands above the repeated header. Send each export by itself, or remove that header if these are two payments.",
      );
    parts.set(key, part);
  }
}

interface Step {
  line: number;
  amount: number;
  balance: number;
}

const firstBreak = (steps: readonly Step[], sized = (n: number) => n): Step | undefined =>
  steps.find(({ amount, balance }, index) => {
    const before = steps[index - 1];
    return before && sized(balance - before.balance) !== sized(amount);
  });

/** @param movements of one account @throws StatementInvalidError if the balances prove a sign wrong */
export function balancesOf(movements: readonly Movement[]): Statement["balances"] {
  const booked = movements.filter(({ entries }) => !entries[0]?.pending);
  const steps = booked.flatMap(({ line, entries, balance }) =>
    balance === undefined ? [] : [{ line, amount: sumOf(entries), balance }],
  );
  const currencies = new Set(booked.map(({ entries }) => entries[0]?.currency));
  if (steps.length < Math.max(2, booked.length) || currencies.size > 1) return null;
  const [from, to] = [booked[0], booked.at(-1)].map((one) => one?.entries[0]?.day ?? "");
  // Banks put the newest row first or last. Within one day, only the balances tell which.
  const orders = [
    ...((from ?? "") <= (to ?? "") ? [steps] : []),
    ...((from ?? "") >= (to ?? "") ? [steps.toReversed()] : []),
  ];
  const whole = orders.find((order) => !firstBreak(order));
  const unsigned = whole
    ? undefined
    : orders.find((order) => !firstBreak(order, Math.abs));
  if (unsigned)
    fail(
      firstBreak(unsigned)?.line ?? 1,
      "The balance moves against the sign of the amount. Name the column that tells debits from credits, as in columns=direction:C.",
    );
  const order = whole ?? orders[0] ?? steps;
  const [first, last] = [order[0], order.at(-1)] as [Step, Step];
  return { opening: first.balance - first.amount, closing: last.balance };
}
