/** Looks for proof that an export's rows were misread as a whole. Pure. */
import { finding } from "#shared/tables/findings";
import { indexOfLetter } from "#shared/tables/grid";
import { hasSecondValue } from "#shared/tables/read-table";
import { columnOf, type Export, fail, type Movement } from "./rows.ts";
import { suggestsDebit } from "./words.ts";

/** Two columns may have a heading for the same thing. That is harmless only while they agree. */
export function checkRivals({ leftOut, report }: Export): void {
  for (const name of ["day", "amount", "credit", "debit"]) {
    const letters = report.columns
      .filter(({ readAs }) => readAs === name)
      .map(({ column }) => column);
    if (hasSecondValue(leftOut, name))
      fail(
        Math.max(1, report.headerLine),
        finding(
          "COLUMN_AMBIGUOUS",
          `The ${name} may be in column ${letters.join(" or ")}; choose with columns=${name}:${letters[0]}.`,
          { column: name },
        ),
      );
  }
}

/** A house that collects its fees has credits that are called direct debits. The balances prove all but the oldest row. */
function provesCredits(movements: readonly Movement[]): boolean {
  return [movements, movements.toReversed()].some(
    ([oldest, ...later]) =>
      later.length > 0 &&
      later.every(({ balance, entries }, at) => {
        const before = (later[at - 1] ?? oldest)?.balance;
        return before !== undefined && balance === before + (entries[0]?.amount ?? 0);
      }) &&
      later.some(({ cells }) => cells.some((cell) => suggestsDebit(cell?.text))) &&
      (oldest?.entries[0]?.day ?? "") < (later.at(-1)?.entries[0]?.day ?? ""),
  );
}

/** Without this, an export whose direction stands in an unknown column would turn every debit into a payment. */
export function checkSigns(table: Export, movements: readonly Movement[]): void {
  const isTold = columnOf(table, "direction") ?? columnOf(table, "debit");
  if (isTold || movements.some(({ entries }) => (entries[0]?.amount ?? 0) < 0)) return;
  if (provesCredits(movements)) return;
  for (const { column, readAs, code } of table.report.columns) {
    if (code === "COLUMN_IGNORED" || (readAs !== null && readAs !== "kind")) continue;
    const at = indexOfLetter(column);
    // Without a plus in its column, a dash is a blank.
    const hasPlus = movements.some(({ cells }) => cells[at]?.text === "+");
    const debit = movements.find(
      ({ cells }) =>
        suggestsDebit(cells[at]?.text) || (hasPlus && cells[at]?.text === "-"),
    );
    if (debit)
      fail(
        debit.line,
        finding(
          "BANK_SIGNS_MISSING",
          `No amount has a minus, but column ${column} may say that this is a debit. Send columns=direction:${column} or columns=ignore:${column}.`,
        ),
      );
  }
}

/** A header that is repeated may begin a page, where an equal row is another payment, or an export, where it is the same. */
export function checkOneExport(
  { leftOut }: Export,
  movements: readonly Movement[],
): void {
  const headers = leftOut
    .filter(({ code }) => code === "HEADER_REPEATED")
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
        finding(
          "BANK_EXPORTS_JOINED",
          "The same payment stands above the repeated header. Send each export by itself, or remove that header if these are two payments.",
        ),
      );
    parts.set(key, part);
  }
}
