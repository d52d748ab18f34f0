/** Recognises the lines below a table's header that are not data, such as sums, repeated headers and footers. */

import { fold } from "../text/fold.ts";
import { createFinding, type Finding } from "./findings.ts";
import { type Cell, followsEmptyLine, type Line, listFilledCells } from "./grid.ts";
import type { Header } from "./header.ts";
import { detectDecimalMark, parseNumberText, toDecimal } from "./numbers.ts";

const SUM_WORDS =
  "(grand |sub-?)?totals?|sum|(gesamt|zwischen|end)?summen?|(ins)?gesamt|umsatztotal|разом|всього|усього|сума|підсумок|σ|∑";
const SUM_LABEL = new RegExp(`^(${SUM_WORDS}) ?:?$`);
const SUM_LABEL_WITH_TEXT = new RegExp(
  `^(${SUM_WORDS})[ :]|^\\d+ (units|flats|apartments|wohnungen|einheiten|квартири?)$`,
);
const NOTE =
  /^(\*|# \D|\/\/|(notes?|source|hinweis|quelle|anmerkung|примітка|джерело|stand) ?:|stand \d\d?\.\d|(as of|created|generated|exported|printed|erstellt|gedruckt|exportiert|станом на)[ :]|(page|seite|сторінка) \d)/;
/**
 * Matches a line of dashes or similar characters below a table. It also matches the code fence of pasted Markdown,
 * because `fold` turns backticks into apostrophes.
 */
const HORIZONTAL_RULE = /^[-_=~'.–—]{3,}$/;
/** A line with a single cell counts as a remark if it follows an empty line and has at least this many words. */
const MIN_REMARK_WORDS = 5;

const REPEATED_HEADER = createFinding("HEADER_REPEATED", "repeats the header");

const toLabel = (cell: Cell | undefined): string => fold(cell?.text.slice(0, 100) ?? "");
const isNumber = ({ text }: Cell): boolean =>
  parseNumberText(text) !== undefined && !/\p{L}{5}/u.test(text);

function toNumber(cell: Cell | undefined): number {
  const numberText = cell && parseNumberText(cell.number ?? cell.text);
  return numberText
    ? Number(toDecimal(numberText, detectDecimalMark(numberText) ?? "point"))
    : 0;
}

/**
 * Returns a function that tells why the line at an index is not data, or returns undefined for a data line.
 * @param requiredColumns the indexes of the columns that hold the import's required fields
 */
export function createNonDataDetector(
  header: Header,
  requiredColumns: readonly number[],
  lines: readonly Line[],
): (index: number) => Finding | undefined {
  const readColumns = [...header.columnsByField.values()].flat();
  const isColumnTotal = (columnIndex: number, cell: Cell): boolean => {
    const sum = lines
      .slice(0, -1)
      .reduce((total, { cells }) => total + toNumber(cells[columnIndex]), 0);
    return lines.length > 2 && Math.abs(sum - toNumber(cell)) < 0.005;
  };
  const isSum = (line: Line): boolean => {
    const { cells } = line;
    const [label, ...otherTexts] = listFilledCells(line).filter(
      (cell) => !isNumber(cell),
    );
    const lacksRequiredCell = requiredColumns.some(
      (columnIndex) => cells[columnIndex] === undefined,
    );
    if (!label)
      return (
        lacksRequiredCell &&
        line === lines.at(-1) &&
        cells.some((cell, columnIndex) => cell && isColumnTotal(columnIndex, cell))
      );
    const isInRequiredColumn = requiredColumns.some(
      (columnIndex) => cells[columnIndex] === label,
    );
    const text = toLabel(label);
    if (isInRequiredColumn && SUM_LABEL.test(text)) return true;
    // A label such as "Total" may also be part of a name, as in "Total Cleaning Ltd". So in the remaining cases, the
    // line counts as a sum only if it has no other text. The label must also be in a required column, or a required
    // cell must be empty.
    return (
      (isInRequiredColumn || lacksRequiredCell) &&
      otherTexts.length === 0 &&
      (SUM_LABEL.test(text) || SUM_LABEL_WITH_TEXT.test(text))
    );
  };
  return (index) => {
    const line = lines[index] as Line;
    const { cells } = line;
    if (readColumns.every((columnIndex) => cells[columnIndex] === undefined))
      return createFinding("LINE_EMPTY", "has nothing in the columns that are read");
    if (
      readColumns.every(
        (columnIndex) => cells[columnIndex]?.text === header.cells[columnIndex]?.text,
      )
    )
      return REPEATED_HEADER;
    if (isSum(line)) return createFinding("LINE_IS_SUM", "is a sum");
    return isRemark(line, lines[index - 1] ?? header)
      ? createFinding("LINE_IS_REMARK", "is a remark")
      : undefined;
  };
}

function isRemark(line: Line, previousLine: Line): boolean {
  const [firstCell, secondCell] = listFilledCells(line);
  if (secondCell) return false;
  const text = toLabel(firstCell);
  return (
    NOTE.test(text) ||
    HORIZONTAL_RULE.test(text) ||
    (followsEmptyLine(line, previousLine) && text.split(" ").length >= MIN_REMARK_WORDS)
  );
}
