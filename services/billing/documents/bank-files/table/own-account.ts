/**
 * Finds the bank account that a CSV or .xlsx export belongs to, if no column heading clearly identifies that account.
 * The functions are pure.
 */
import { type Line, listFilledCells, toColumnIndex } from "#shared/tables/grid";
import { isIban, normalizeIban } from "../../basics/iban.ts";
import { type BankTable, findColumn, type PaymentRow } from "./rows.ts";
import { isAccountLabel } from "./words.ts";

/**
 * The maximum number of words that an IBAN can span. The longest IBAN is written in nine groups of up to four
 * characters.
 */
const MAX_IBAN_GROUPS = 9;

function findIbans({ cells }: Line): string[] {
  const words = cells.flatMap(
    (cell) => cell?.text.slice(0, 200).split(/[\s/:,()]+/) ?? [],
  );
  return words.flatMap((word, index) =>
    /^[a-z]{2}\d\d/i.test(word)
      ? Array.from({ length: MAX_IBAN_GROUPS }, (_, extraWords) =>
          normalizeIban(words.slice(index, index + extraWords + 1).join("")),
        ).filter(isIban)
      : [],
  );
}

/**
 * Finds a labelled account number in a line, such as `Kontonummer: 532013000`. The label and the number may be in one
 * cell or in two.
 */
function findAccountNumber(line: Line): string[] {
  const text = listFilledCells(line)
    .map((cell) => cell.text.slice(0, 60))
    .join(" ");
  const [, label, number] = /^(\D{1,30})(\d{6,10})$/.exec(text) ?? [];
  return number && isAccountLabel(label?.trim()) ? [number] : [];
}

/**
 * Finds the IBAN of the exported account in a column headed `Account` or `IBAN`. Such a column could also hold the
 * other party's IBAN, so it counts only if every row has the same IBAN, and one of these is true:
 * - The other party's IBAN has a separate column.
 * - It is the first column, and the table has both credits and debits but no names.
 */
function findIbanInColumn(
  table: BankTable,
  paymentRows: readonly PaymentRow[],
): string[] {
  const signs = new Set(paymentRows.map(({ entries }) => (entries[0]?.amount ?? 0) > 0));
  const hasNames = paymentRows.some(({ entries }) => entries[0]?.name);
  return table.report.columns.flatMap(({ column, heading, readAs, code }) => {
    if (code === "COLUMN_IGNORED" || !isAccountLabel(heading)) return [];
    const columnIndex = toColumnIndex(column);
    const [text = "", secondValue] = new Set(
      paymentRows.map(({ cells }) => cells[columnIndex]?.text ?? ""),
    );
    if (secondValue !== undefined || !isIban(text)) return [];
    const iban = normalizeIban(text);
    const isOwnAccount =
      readAs === null && findColumn(table, "iban")
        ? paymentRows.some(({ entries }) => entries[0]?.iban !== iban)
        : signs.size === 2 && !hasNames && columnIndex === 0;
    return isOwnAccount ? [iban] : [];
  });
}

/**
 * Returns the account that the export belongs to, or undefined if the file names no account.
 * @param expectedIbans the IBANs to prefer if the file names several accounts
 */
export function findAccount(
  table: BankTable,
  paymentRows: readonly PaymentRow[],
  expectedIbans: readonly string[],
): string | undefined {
  const { lines, report } = table;
  const lastRowLine = paymentRows.at(-1)?.line ?? report.headerLine;
  // Below the table, only lines with an account label are searched, because any other IBAN there may belong to the last
  // payment's text.
  const surroundingLines = lines.filter(
    ({ line, cells }) =>
      line < report.headerLine || (line > lastRowLine && isAccountLabel(cells[0]?.text)),
  );
  const ibans = [
    ...surroundingLines.flatMap(findIbans),
    ...findIbanInColumn(table, paymentRows),
  ];
  const mentionedAccounts =
    ibans.length > 0 ? ibans : surroundingLines.flatMap(findAccountNumber);
  const isMentioned = (iban: string): boolean =>
    mentionedAccounts.some((account) => iban.includes(account.replace(/^0+/, "")));
  return expectedIbans.find(isMentioned) ?? mentionedAccounts[0];
}
