/** Finds the account that an export belongs to, where no heading says so plainly. Pure. */
import { filledOf, indexOfLetter, type Line } from "#shared/tables/grid";
import { isIban, plainIban } from "../../basics/iban.ts";
import { columnOf, type Export, type Movement } from "./rows.ts";
import { isAccountLabel } from "./words.ts";

/** The longest IBAN is written in nine groups. */
const MAX_GROUPS = 9;

function findIbans({ cells }: Line): string[] {
  const words = cells.flatMap(
    (cell) => cell?.text.slice(0, 200).split(/[\s/:,()]+/) ?? [],
  );
  return words.flatMap((word, at) =>
    /^[a-z]{2}\d\d/i.test(word)
      ? Array.from({ length: MAX_GROUPS }, (_, more) =>
          plainIban(words.slice(at, at + more + 1).join("")),
        ).filter(isIban)
      : [],
  );
}

/** `Kontonummer: 532013000`, in one cell or two. */
function findNumber(line: Line): string[] {
  const text = filledOf(line)
    .map((cell) => cell.text.slice(0, 60))
    .join(" ");
  const [, label, number] = /^(\D{1,30})(\d{6,10})$/.exec(text) ?? [];
  return number && isAccountLabel(label?.trim()) ? [number] : [];
}

/**
 * A column called `Account` or `IBAN` may be either side's. It is the own account if every row has the same IBAN in it,
 * and either the other side has its own column or money moves in both directions.
 */
function findInColumn(table: Export, movements: readonly Movement[]): string[] {
  const signs = new Set(movements.map(({ entries }) => (entries[0]?.amount ?? 0) > 0));
  const isNamed = movements.some(({ entries }) => entries[0]?.name);
  return table.report.columns.flatMap(({ column, heading, readAs, code }) => {
    if (code === "COLUMN_IGNORED" || !isAccountLabel(heading)) return [];
    const at = indexOfLetter(column);
    const [text = "", other] = new Set(
      movements.map(({ cells }) => cells[at]?.text ?? ""),
    );
    if (other !== undefined || !isIban(text)) return [];
    const iban = plainIban(text);
    const isOwn =
      readAs === null && columnOf(table, "iban")
        ? movements.some(({ entries }) => entries[0]?.iban !== iban)
        : signs.size === 2 && !isNamed && at === 0;
    return isOwn ? [iban] : [];
  });
}

/** @param expected IBANs, of which the file may name one beside others @returns undefined if it names none */
export function findAccount(
  table: Export,
  movements: readonly Movement[],
  expected: readonly string[],
): string | undefined {
  const { lines, report } = table;
  const end = movements.at(-1)?.line ?? report.headerLine;
  // Without a label, an IBAN below the table may belong to the last payment's text.
  const around = lines.filter(
    ({ line, cells }) =>
      line < report.headerLine || (line > end && isAccountLabel(cells[0]?.text)),
  );
  const ibans = [...around.flatMap(findIbans), ...findInColumn(table, movements)];
  const named = ibans.length > 0 ? ibans : around.flatMap(findNumber);
  const isNamed = (iban: string): boolean =>
    named.some((one) => iban.includes(one.replace(/^0+/, "")));
  return expected.find(isNamed) ?? named[0];
}
