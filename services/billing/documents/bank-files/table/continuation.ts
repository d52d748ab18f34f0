/**
 * Finds the rows in which a bank continues the text of the payment above them, or lists the parts of a collective
 * payment. The functions are pure.
 */
import { followsEmptyLine, type Line, listFilledCells } from "#shared/tables/grid";
import { parseNumberText } from "#shared/tables/numbers";
import { suggestsCollective } from "./words.ts";

/**
 * Returns the lines that belong to each payment, by the payment's line number. They follow the payment without an empty
 * line in between.
 * @param isContinuation returns whether a line has text, but no day or amount of its own
 */
export function findContinuations(
  lines: readonly Line[],
  paymentLines: ReadonlySet<number>,
  isContinuation: (line: Line) => boolean,
): Map<number, Line[]> {
  const continuations = new Map<number, Line[]>();
  let currentLines: Line[] | undefined;
  for (const [index, line] of lines.entries()) {
    if (paymentLines.has(line.line)) {
      currentLines = [];
      continuations.set(line.line, currentLines);
      continue;
    }
    if (isContinuation(line) && !followsEmptyLine(line, lines[index - 1] ?? line))
      currentLines?.push(line);
    else currentLines = undefined;
  }
  // If no payment but the last is continued, the text below the table is a footer.
  const earlierPayments = [...continuations.values()].slice(0, -1);
  if (earlierPayments.length > 0 && earlierPayments.every(({ length }) => length === 0))
    continuations.clear();
  return continuations;
}

/** A longer number is an account number or a reference. */
const MAX_AMOUNT_LENGTH = 13;

const FINAL_AMOUNT = /\d[\d']{0,12}[.,]\d\d$/;

/**
 * Returns whether the lines below a payment list several payments, of which it is the sum. Such lines have amounts in a
 * column of their own, end in amounts that add up to the payment, or follow a text such as `Gutschriften (2)`.
 */
export function isCollective(
  { text, amount }: { text: string; amount: number },
  lines: readonly Line[],
  textColumns: readonly number[],
): boolean {
  if (lines.length < 2) return false;
  const linesWithAmount = lines.filter(({ cells }) =>
    cells.some(
      (cell, index) =>
        cell &&
        !textColumns.includes(index) &&
        cell.text.length <= MAX_AMOUNT_LENGTH &&
        parseNumberText(cell.number ?? cell.text)?.unit.match(/^([a-z]{3})?$/),
    ),
  );
  const finalAmounts = lines
    .flatMap(listFilledCells)
    .flatMap((cell) => FINAL_AMOUNT.exec(cell.text.slice(-20)) ?? [])
    .map((digits) => Number(digits.replace(/\D/g, "")));
  return (
    linesWithAmount.length > 1 ||
    (finalAmounts.length > 1 &&
      finalAmounts.reduce((sum, cents) => sum + cents) === Math.abs(amount)) ||
    suggestsCollective(text)
  );
}
