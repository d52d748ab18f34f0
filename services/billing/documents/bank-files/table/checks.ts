/**
 * Checks that reject a bank's CSV or .xlsx export if there are signs that the whole table was misread. The functions
 * are pure.
 */
import { createFinding } from "#shared/tables/findings";
import { toColumnIndex } from "#shared/tables/grid";
import { hasSecondValue } from "#shared/tables/read-table";
import { isIban, normalizeIban } from "../../basics/iban.ts";
import { type BankTable, findColumn, type PaymentRow, throwInvalidLine } from "./rows.ts";
import { suggestsDebit } from "./words.ts";

/**
 * Rejects a table in which two columns have a heading for the day, or for the same amount field, but contain different
 * values. Two such columns are harmless if their values agree.
 */
export function checkAmbiguousColumns({ leftOut, report }: BankTable): void {
  for (const name of ["day", "amount", "credit", "debit"]) {
    const columnLetters = report.columns
      .filter(({ readAs }) => readAs === name)
      .map(({ column }) => column);
    if (hasSecondValue(leftOut, name))
      throwInvalidLine(
        Math.max(1, report.headerLine),
        createFinding(
          "COLUMN_AMBIGUOUS",
          `The ${name} may be in column ${columnLetters.join(" or ")}; choose with columns=${name}:${columnLetters[0]}.`,
          { column: name },
        ),
      );
  }
}

/**
 * Returns true if the running balance proves that rows which look like debits are really credits. For example, a
 * building that collects its fees by direct debit has credits that are labelled "direct debit". The oldest row can't be
 * checked, because it has no previous balance.
 */
function balancesProveCredits(paymentRows: readonly PaymentRow[]): boolean {
  return [paymentRows, paymentRows.toReversed()].some(
    ([oldestRow, ...laterRows]) =>
      laterRows.length > 0 &&
      laterRows.every(({ balance, entries }, index) => {
        const previousBalance = (laterRows[index - 1] ?? oldestRow)?.balance;
        return (
          previousBalance !== undefined &&
          balance === previousBalance + (entries[0]?.amount ?? 0)
        );
      }) &&
      laterRows.some(({ cells }) => cells.some((cell) => suggestsDebit(cell?.text))) &&
      (oldestRow?.entries[0]?.day ?? "") < (laterRows.at(-1)?.entries[0]?.day ?? ""),
  );
}

/**
 * Rejects a table that has no negative amounts, but has a column whose words suggest debits. If that column gives the
 * direction, every debit would be booked as an incoming payment. The table is accepted if it has a recognised direction
 * or debit column, or if its balances prove that the rows are credits.
 */
export function checkSigns(table: BankTable, paymentRows: readonly PaymentRow[]): void {
  const directionColumn = findColumn(table, "direction") ?? findColumn(table, "debit");
  if (directionColumn || paymentRows.some(({ entries }) => (entries[0]?.amount ?? 0) < 0))
    return;
  if (balancesProveCredits(paymentRows)) return;
  for (const { column, readAs, code } of table.report.columns) {
    if (code === "COLUMN_IGNORED" || (readAs !== null && readAs !== "kind")) continue;
    const columnIndex = toColumnIndex(column);
    // A dash counts as a minus only if its column also contains a plus. Otherwise it marks an empty cell.
    const hasPlus = paymentRows.some(({ cells }) => cells[columnIndex]?.text === "+");
    const debitRow = paymentRows.find(
      ({ cells }) =>
        suggestsDebit(cells[columnIndex]?.text) ||
        (hasPlus && cells[columnIndex]?.text === "-"),
    );
    if (debitRow)
      throwInvalidLine(
        debitRow.line,
        createFinding(
          "BANK_SIGNS_MISSING",
          `No amount has a minus, but column ${column} may say that this is a debit. Send columns=direction:${column} or columns=ignore:${column}.`,
        ),
      );
  }
}

/** Returns whether a cell has letters, and is neither a currency nor an IBAN. */
const hasWord = (text = ""): boolean =>
  /\p{L}/u.test(text) && !/^[A-Z]{3}$/.test(text) && !isIban(text);

/** Returns the letters of the columns that are neither read nor ignored on purpose, and whose index passes the test. */
const listUnreadColumns = (
  { columns }: BankTable["report"],
  test: (index: number) => boolean,
): string[] =>
  columns.flatMap(({ column, readAs, code }) =>
    !readAs && code !== "COLUMN_IGNORED" && test(toColumnIndex(column)) ? column : [],
  );

/**
 * Rejects a table in which a column that is not read has other people's IBANs, by which their payments are matched.
 * @param ownAccounts the building's IBAN and the account of the export
 */
export function checkIbanColumn(
  { report }: BankTable,
  paymentRows: readonly PaymentRow[],
  ownAccounts: readonly string[],
): void {
  const columns = listUnreadColumns(report, (index) =>
    paymentRows.some(({ cells, account, entries }) => {
      const iban = normalizeIban(cells[index]?.text.slice(0, 50) ?? "");
      const knownIbans = [...ownAccounts, normalizeIban(account ?? ""), entries[0]?.iban];
      return !knownIbans.includes(iban) && isIban(iban);
    }),
  );
  if (columns.length > 0)
    throwInvalidLine(
      Math.max(1, report.headerLine),
      createFinding(
        "BANK_IBAN_COLUMN_UNREAD",
        `Column ${columns.join(" and ")} has other people's IBANs, but is not read. Send columns=iban:${columns[0]} or columns=ignore:${columns[0]}, and name the column of the names too.`,
        { columns: columns.join(", ") },
      ),
    );
}

/** Rejects a table in which a credit has neither a name nor a text, while a column that is not read has words for it. */
export function checkTextColumn(
  { report }: BankTable,
  paymentRows: readonly PaymentRow[],
): void {
  const blankCredits = paymentRows.filter(
    ({ entries: [entry] }) => entry && entry.amount > 0 && !entry.name && !entry.text,
  );
  const columns = listUnreadColumns(report, (index) =>
    blankCredits.some(({ cells }) => hasWord(cells[index]?.text)),
  );
  if (columns.length > 0)
    throwInvalidLine(
      Math.max(1, report.headerLine),
      createFinding(
        "BANK_TEXT_COLUMN_MISSING",
        `A credit has neither a name nor a text, which may be in column ${columns.join(" or ")}. Name each such column, as in columns=text:${columns[0]}, columns=name:${columns[0]} or columns=ignore:${columns[0]}.`,
        { columns: columns.join(", ") },
      ),
    );
}

/**
 * Rejects a file in which the same payment appears both above and below a repeated header row. The two rows are
 * separate payments if the header begins a new page, but duplicates if two exports were pasted together, and the file
 * doesn't say which.
 */
export function checkSingleExport(
  { leftOut }: BankTable,
  paymentRows: readonly PaymentRow[],
): void {
  const headerLines = leftOut
    .filter(({ code }) => code === "HEADER_REPEATED")
    .map(({ path }) => Number(path.split(" ")[1]));
  if (headerLines.length === 0) return;
  const sectionByPayment = new Map<string, number>();
  let section = 0;
  for (const { line, entries, balance } of paymentRows) {
    while (line > (headerLines[section] ?? line)) section++;
    const key = JSON.stringify([entries[0]?.amount, entries[0]?.identity, balance]);
    if ((sectionByPayment.get(key) ?? section) !== section)
      throwInvalidLine(
        line,
        createFinding(
          "BANK_EXPORTS_JOINED",
          "The same payment stands above the repeated header. Send each export by itself, or remove that header if these are two payments.",
        ),
      );
    sectionByPayment.set(key, section);
  }
}
