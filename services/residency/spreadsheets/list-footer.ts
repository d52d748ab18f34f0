/**
 * Detects a footer in an imported spreadsheet: lines at the end that have text in the column of the units, but contain
 * the firm's name or address.
 */
import { createFinding, toLeftOut } from "#shared/tables/findings";
import type { LeftOut } from "#shared/tables/schemas";
import { fold } from "#shared/text/fold";

interface Line {
  line: number;
  values: { unit?: string };
}

const LETTERHEAD_PATTERN =
  /(?:^|\P{L})(?:gmbh|gbr|ohg|ltd|llc|llp|inc|limited|management|www|https?|tel|telefon|phone|fax|iban|тов|осбб|фоп|тел)(?:$|\P{L})|verwaltung|immobilien|[@©]/u;
/**
 * Words for types of unit, such as "garage". A line with such a word can be a real unit, even if it has no number,
 * share or resident.
 */
const UNIT_WORD_PATTERN =
  /(?:flat|apartment|unit|shop|office|studio|house|cottage|loft|garage|parking|storage|cellar|basement|attic|room|floor|wohnung|einheit|laden|gewerbe|buro|praxis|atelier|haus|stellplatz|keller|lager|raum|geschoss|souterrain|квартира|офіс|магазин|гараж|підвал|комора|приміщення)(?:$|\P{L})/u;

const readLabel = ({ values }: Line): string => fold(values.unit?.slice(0, 200) ?? "");
const listWords = (line: Line): string[] => readLabel(line).match(/\p{L}{4,}/gu) ?? [];
const hasOnlyOneCell = ({ values }: Line): boolean => Object.keys(values).length === 1;

function canBeFooter(line: Line): boolean {
  const label = readLabel(line);
  if (["share", "floor", "area", "relation"].some((column) => column in line.values))
    return false;
  return (
    LETTERHEAD_PATTERN.test(label) ||
    (hasOnlyOneCell(line) && listWords(line).length > 0 && !UNIT_WORD_PATTERN.test(label))
  );
}

/** Returns the spreadsheet's lines without the footer, and adds each footer line to `skippedItems`. */
export function removeFooter<L extends Line>(
  lines: readonly L[],
  skippedItems: LeftOut[],
): L[] {
  const unitLines = lines.slice(
    0,
    Math.max(1, lines.findLastIndex((line) => !canBeFooter(line)) + 1),
  );
  const unitWords = new Set(unitLines.flatMap(listWords));
  const mostAreNumbered =
    unitLines.filter((line) => /\d/.test(readLabel(line))).length > unitLines.length / 2;
  const beginsFooter = (line: L, index: number): boolean => {
    const [label, words] = [readLabel(line), listWords(line)];
    const followsBlankLine = line.line > (lines[index - 1]?.line ?? 0) + 1;
    if (LETTERHEAD_PATTERN.test(label))
      return followsBlankLine || (hasOnlyOneCell(line) && label.includes(" "));
    if (!mostAreNumbered || words.some((word) => unitWords.has(word))) return false;
    return /\d/.test(label)
      ? followsBlankLine && words.length > 1
      : followsBlankLine || words.length > 1;
  };
  const start = lines.findIndex(
    (line, index) => index >= unitLines.length && beginsFooter(line, index),
  );
  if (start < 0) return [...lines];
  for (const { line } of lines.slice(start))
    skippedItems.push(
      toLeftOut(
        `line ${line}`,
        createFinding(
          "LINE_IS_FOOTER",
          "is a footer; if it is a unit, give it a floor or a share",
        ),
      ),
    );
  return lines.slice(0, start);
}
