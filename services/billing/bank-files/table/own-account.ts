/**
 * Finds the bank account that a CSV or .xlsx export belongs to, if no column heading clearly identifies that account.
 * The functions are pure.
 */
import { type Line, listFilledCells, toColumnIndex } from "#shared/tables/grid";
import { isIban, normalizeIban } from "../../basics/iban.ts";
import { type BankTable, findColumn, type Movement } from "./rows.ts";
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
 * Finds the export's own IBAN in a column headed `Account` or `IBAN`, which could also hold the other party's account.
 * Every row must have the same IBAN in that column. In addition, either the other party's IBAN must have a separate
 * column, or this must be the first column of a table without names that has both credits and debits.
 */
function findIbanInColumn(table: BankTable, movements: readonly Movement[]): string[] {
  const signs = new Set(movements.map(({ entries }) => (entries[0]?.amount ?? 0) > 0));
  const hasNames = movements.some(({ entries }) => entries[0]?.name);
  return table.report.columns.flatMap(({ column, heading, readAs, code }) => {
    if (code === "COLUMN_IGNORED" || !isAccountLabel(heading)) return [];
    const columnIndex = toColumnIndex(column);
    const [text = "", secondValue] = new Set(
      movements.map(({ cells }) => cells[columnIndex]?.text ?? ""),
    );
    if (secondValue !== undefined || !isIban(text)) return [];
    const iban = normalizeIban(text);
    const isOwnAccount =
      readAs === null && findColumn(table, "iban")
        ? movements.some(({ entries }) => entries[0]?.iban !== iban)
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
  movements: readonly Movement[],
  expectedIbans: readonly string[],
): string | undefined {
  const { lines, report } = table;
  const lastRowLine = movements.at(-1)?.line ?? report.headerLine;
  // Below the table, only lines with an account label are searched, because any other IBAN there may belong to the last
  // payment's text.
  const surroundingLines = lines.filter(
    ({ line, cells }) =>
      line < report.headerLine || (line > lastRowLine && isAccountLabel(cells[0]?.text)),
  );
  const ibans = [
    ...surroundingLines.flatMap(findIbans),
    ...findIbanInColumn(table, movements),
  ];
  const mentionedAccounts =
    ibans.length > 0 ? ibans : surroundingLines.flatMap(findAccountNumber);
  const isMentioned = (iban: string): boolean =>
    mentionedAccounts.some((account) => iban.includes(account.replace(/^0+/, "")));
  return expectedIbans.find(isMentioned) ?? mentionedAccounts[0];
}
