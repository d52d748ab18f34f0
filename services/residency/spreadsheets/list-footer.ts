/** Finds the lines at the end of a spreadsheet that stand in the column of the units, but name the firm or its address. */
import { finding, toLeftOut } from "#shared/tables/findings";
import type { LeftOut } from "#shared/tables/schemas";
import { fold } from "#shared/text/fold";

interface Line {
  line: number;
  values: { unit?: string };
}

const LETTERHEAD =
  /(?:^|\P{L})(?:gmbh|gbr|ohg|ltd|llc|llp|inc|limited|management|www|https?|tel|telefon|phone|fax|iban|тов|осбб|фоп|тел)(?:$|\P{L})|verwaltung|immobilien|[@©]/u;
/** Units without a number, a share and a resident. */
const PREMISES =
  /(?:flat|apartment|unit|shop|office|studio|house|cottage|loft|garage|parking|storage|cellar|basement|attic|room|floor|wohnung|einheit|laden|gewerbe|buro|praxis|atelier|haus|stellplatz|keller|lager|raum|geschoss|souterrain|квартира|офіс|магазин|гараж|підвал|комора|приміщення)(?:$|\P{L})/u;

const readLabel = ({ values }: Line): string => fold(values.unit?.slice(0, 200) ?? "");
const listWords = (line: Line): string[] => readLabel(line).match(/\p{L}{4,}/gu) ?? [];
const isAlone = ({ values }: Line): boolean => Object.keys(values).length === 1;

function canBeFooter(line: Line): boolean {
  const label = readLabel(line);
  if (["share", "floor", "area", "relation"].some((column) => column in line.values))
    return false;
  return (
    LETTERHEAD.test(label) ||
    (isAlone(line) && listWords(line).length > 0 && !PREMISES.test(label))
  );
}

/** Adds the footer to `leftOut`. */
export function withoutFooter<L extends Line>(
  lines: readonly L[],
  leftOut: LeftOut[],
): L[] {
  const units = lines.slice(
    0,
    Math.max(1, lines.findLastIndex((line) => !canBeFooter(line)) + 1),
  );
  const usualWords = new Set(units.flatMap(listWords));
  const areNumbered =
    units.filter((line) => /\d/.test(readLabel(line))).length > units.length / 2;
  const beginsFooter = (line: L, at: number): boolean => {
    const [label, words] = [readLabel(line), listWords(line)];
    const isApart = line.line > (lines[at - 1]?.line ?? 0) + 1;
    if (LETTERHEAD.test(label)) return isApart || (isAlone(line) && label.includes(" "));
    if (!areNumbered || words.some((word) => usualWords.has(word))) return false;
    return /\d/.test(label) ? isApart && words.length > 1 : isApart || words.length > 1;
  };
  const start = lines.findIndex(
    (line, at) => at >= units.length && beginsFooter(line, at),
  );
  if (start < 0) return [...lines];
  for (const { line } of lines.slice(start))
    leftOut.push(
      toLeftOut(
        `line ${line}`,
        finding(
          "LINE_IS_FOOTER",
          "is a footer; if it is a unit, give it a floor or a share",
        ),
      ),
    );
  return lines.slice(0, start);
}
