/** A column may say whether an amount is a debt or credit. It is honoured if it is read, and asked about if not. Pure. */
import { excerpt, InvalidInputError } from "#backbone/basics";
import { isNothing } from "#shared/tables/cells";
import type { ColumnDef } from "#shared/tables/columns";
import { finding } from "#shared/tables/findings";
import { indexOfLetter } from "#shared/tables/grid";
import type { SignWords } from "#shared/tables/layout";
import { nameKey } from "#shared/text/name-key";
import { MAX_SIGN_WORD } from "./schemas.ts";
import type { House, Opened, Sheet } from "./unit-sheet.ts";

const DEBT =
  /^(?:\+|s|d|dr|soll|debit|debt|charge|arrears|rückstand|forderung|nachzahlung|belastung|борг|дебет)$/i;
const CREDIT =
  /^(?:[-–−]|h|c|cr|haben|credit|credit note|refund|guthaben|gutschrift|(?:rück)?erstattung|переплата|повернення|кредит)$/i;

/** @returns 1 for a debt, -1 for credit, and 0 for any other text */
export const parseSign = (text = ""): number =>
  Number(DEBT.test(text)) - Number(CREDIT.test(text));

export const DIRECTION_COLUMN = {
  type: "text",
  headings: "S/H, Soll/Haben, D/C, Dr/Cr, debit/credit, Vorzeichen",
  keepsDash: true,
} as const satisfies ColumnDef;
export const UNKNOWN_SIDE = finding("BALANCE_SIDE_INVALID", "must be debt or credit");

const isBlank = (text = ""): boolean => text === "" || isNothing({ text });

/** Puts a word that `parseSign` knows in place of the sender's. If they have named one side, a blank is the other. */
function translateSign(
  text: string | undefined,
  { debtWord, creditWord }: SignWords,
): string | undefined {
  const says = (word = ""): boolean =>
    text === undefined ? isBlank(word) : nameKey(word) === nameKey(text);
  if (says(debtWord)) return "debt";
  return says(creditWord) ? "credit" : text;
}

/** Reads the column `direction` by the words that were sent now or earlier, and has the layout remember them. */
export function withSignWords<R extends { values: object }>(
  opened: Opened<R>,
  { debtWord, creditWord }: SignWords,
  { layouts = [] }: House,
): Opened<R> {
  const { rows, table, layout } = opened;
  const signWords =
    (debtWord ?? creditWord)
      ? { ...(debtWord && { debtWord }), ...(creditWord && { creditWord }) }
      : layouts.find(({ headings }) => headings === layout?.headings)?.signWords;
  const hasColumn = table?.columns.some(({ readAs }) => readAs === "direction");
  if (!signWords || !layout || !hasColumn) return opened;
  // Where the sender's word marks credit, a dash stands for an empty cell, not for a minus.
  const hasCreditWord = rows.some(({ values }) => {
    const { direction } = values as Unsigned["values"];
    return (
      !isBlank(direction) &&
      nameKey(direction ?? "") === nameKey(signWords.creditWord ?? "")
    );
  });
  const translate = ({ direction, ...others }: Unsigned["values"]) => ({
    ...others,
    direction: translateSign(
      hasCreditWord && isBlank(direction) ? undefined : direction,
      signWords,
    ),
  });
  return {
    ...opened,
    rows: rows.map((row) => ({ ...row, values: translate(row.values) })),
    layout: { ...layout, signWords },
  };
}

/** Beside a blank, the amount keeps its own sign. @returns undefined if the direction is unknown or contradicts a minus */
export function applySign(
  amount: number,
  direction: string | undefined,
): number | undefined {
  if (amount === 0 || direction === undefined) return amount;
  const sign = parseSign(direction);
  return sign === 0 || (amount < 0 && sign > 0) ? undefined : Math.abs(amount) * sign;
}

/** A letter may be a staircase, and a dash a blank. They count only in a column that has nothing but signs. */
function listSigns(texts: readonly (string | undefined)[]): number[] {
  const filled = texts.filter((text) => text !== undefined);
  const isPure = filled.every(parseSign) && filled.some((text) => /[+\p{L}]/u.test(text));
  return texts.map((text = "") => (isPure || text.length > 2 ? parseSign(text) : 0));
}

/** @param rows with their amounts as they were read @throws InvalidInputError if a column that is not read contradicts one */
export function checkSigns(
  { table, lines }: Opened<unknown>,
  rows: readonly { line: number; amount: number | null }[],
): void {
  if (!table || table.columns.some(({ readAs }) => readAs === "direction")) return;
  const cellsByLine = new Map(lines.map(({ line, cells }) => [line, cells]));
  for (const { column, heading, readAs, code } of table.columns) {
    if (readAs !== null || code === "COLUMN_IGNORED") continue;
    const at = indexOfLetter(column);
    const signs = listSigns(rows.map(({ line }) => cellsByLine.get(line)?.[at]?.text));
    const row = rows.find(({ amount }, index) => (amount ?? 0) * (signs[index] ?? 0) < 0);
    if (!row) continue;
    const columns = `${column} (${excerpt(heading, 40)})`;
    const fault = finding(
      "SIGNS_UNDECIDED",
      `may have the other sign, as column ${columns} says; send columns=direction:${column} or columns=ignore:${column}`,
      { columns },
    );
    throw new InvalidInputError(`The amount in line ${row.line} ${fault.message}.`, {
      errors: [{ path: `line ${row.line}`, ...fault }],
      table,
    });
  }
}

interface Unsigned {
  line: number;
  values: { amount?: number; debt?: number; direction?: string };
}

/**
 * No list has all words for credit. So if no amount has a minus, any column with two values may say which are credit,
 * unless the sender has decided about it.
 */
export function warnOfSigns({
  table,
  lines,
  rows,
}: Opened<Unsigned>): Sheet<unknown>["faults"] {
  const getAmount = ({ values }: Unsigned): number => values.amount ?? values.debt ?? 0;
  const counted = rows.filter(getAmount);
  const isRead = (name: string) => table?.columns.some(({ readAs }) => readAs === name);
  if (!table || isRead("credit") || counted.some((row) => getAmount(row) < 0)) return [];
  const cellsByLine = new Map(lines.map(({ line, cells }) => [line, cells]));
  return table.columns.flatMap(({ column, heading, readAs, code }) => {
    const isOpen = isRead("direction")
      ? readAs === "direction"
      : readAs === null && code !== "COLUMN_IGNORED";
    const at = indexOfLetter(column);
    const texts = counted.map(({ line }) => cellsByLine.get(line)?.[at]?.text ?? "");
    const distinct = Map.groupBy(isOpen ? texts : [], nameKey);
    const all = [...distinct.values()].map(([text = ""]) => text);
    // An empty cell or a dash may be one of the two values, but is never a third.
    const words = [all, all.filter(Boolean), all.filter((text) => !isBlank(text))].find(
      ({ length }) => length === 2,
    );
    if (!words || words.some(({ length }) => length > MAX_SIGN_WORD)) return [];
    const isUnderstood = (word: string) =>
      parseSign(counted[texts.indexOf(word)]?.values.direction);
    if (words.every(isUnderstood)) return [];
    return {
      path: `line ${table.headerLine}, column ${column}`,
      ...finding(
        "SIGNS_POSSIBLE",
        `has only ${words.map((word) => (word ? `"${word}"` : "blanks")).join(" and ")}, and no amount has a minus. If that tells debts from credit, send columns=direction:${column} with debtWord and creditWord; if not, columns=ignore:${column}`,
        { column, heading, words },
      ),
    };
  });
}
