/** Recognises the lines below a header that are no data: sums, repeated headers, footers. */

import { fold } from "../text/fold.ts";
import { type Finding, finding } from "./findings.ts";
import { type Cell, filledOf, type Line } from "./grid.ts";
import type { Header } from "./header.ts";
import { decimalOf, markOf, writtenOf } from "./numbers.ts";

const SUM_WORDS =
  "(grand |sub-?)?totals?|sum|(gesamt|zwischen|end)?summen?|(ins)?gesamt|разом|всього|усього|сума|підсумок|σ|∑";
const SUM = new RegExp(`^(${SUM_WORDS}) ?:?$`);
const SUM_OF = new RegExp(
  `^(${SUM_WORDS})[ :]|^\\d+ (units|flats|apartments|wohnungen|einheiten|квартири?)$`,
);
const NOTE =
  /^(\*|# \D|\/\/|(notes?|source|hinweis|quelle|anmerkung|примітка|джерело|stand) ?:|stand \d\d?\.\d|(as of|created|generated|exported|printed|erstellt|gedruckt|exportiert|станом на)[ :]|(page|seite|сторінка) \d)/;
/** A rule below the table, or the fence of pasted Markdown, whose backticks are folded to apostrophes. */
const RULE = /^[-_=~'.–—]{3,}$/;
/** After an empty line, a lone text of this many words is a remark. */
const SENTENCE = 5;

const REPEATED_HEADER = finding("HEADER_REPEATED", "repeats the header");

const labelOf = (cell: Cell | undefined): string => fold(cell?.text.slice(0, 100) ?? "");
const isNumber = ({ text }: Cell): boolean =>
  writtenOf(text) !== undefined && !/\p{L}{5}/u.test(text);

function numberOf(cell: Cell | undefined): number {
  const written = cell && writtenOf(cell.number ?? cell.text);
  return written ? Number(decimalOf(written, markOf(written) ?? "point")) : 0;
}

/**
 * @param keys the places of the required columns
 * @returns why the line at this index is left out, or undefined
 */
export function otherLines(
  header: Header,
  keys: readonly number[],
  lines: readonly Line[],
): (index: number) => Finding | undefined {
  const read = [...header.places.values()].flat();
  const isSumOfAll = (at: number, cell: Cell): boolean => {
    const sum = lines
      .slice(0, -1)
      .reduce((all, { cells }) => all + numberOf(cells[at]), 0);
    return lines.length > 2 && Math.abs(sum - numberOf(cell)) < 0.005;
  };
  const isSum = (line: Line): boolean => {
    const { cells } = line;
    const [label, ...words] = filledOf(line).filter((cell) => !isNumber(cell));
    const lacksKey = keys.some((at) => cells[at] === undefined);
    if (!label)
      return (
        lacksKey &&
        line === lines.at(-1) &&
        cells.some((cell, at) => cell && isSumOfAll(at, cell))
      );
    const isKey = keys.some((at) => cells[at] === label);
    const text = labelOf(label);
    if (isKey && SUM.test(text)) return true;
    // A payer or a resident may be called Total, but their line has everything that is required.
    return (
      (isKey || lacksKey) && words.length === 0 && (SUM.test(text) || SUM_OF.test(text))
    );
  };
  return (index) => {
    const line = lines[index] as Line;
    const { cells } = line;
    if (read.every((at) => cells[at] === undefined))
      return finding("LINE_EMPTY", "has nothing in the columns that are read");
    if (read.every((at) => cells[at]?.text === header.cells[at]?.text))
      return REPEATED_HEADER;
    if (isSum(line)) return finding("LINE_IS_SUM", "is a sum");
    return isRemark(line, lines[index - 1] ?? header)
      ? finding("LINE_IS_REMARK", "is a remark")
      : undefined;
  };
}

function isRemark(line: Line, above: Line): boolean {
  const [only, other] = filledOf(line);
  if (other) return false;
  const text = labelOf(only);
  return (
    NOTE.test(text) ||
    RULE.test(text) ||
    (line.line > above.line + 1 && text.split(" ").length >= SENTENCE)
  );
}
