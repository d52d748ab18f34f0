/**
 * Detects subheadings in an imported spreadsheet: lines whose unit column names a section of the building, such as
 * `Haus A` (house A) or `Erdgeschoss` (ground floor).
 */
import { createFinding, type Finding, toLeftOut } from "#shared/tables/findings";
import { readFloor } from "#shared/tables/floors";
import type { LeftOut } from "#shared/tables/schemas";
import { fold } from "#shared/text/fold";
import { nameKey } from "#shared/text/name-key";

interface Line {
  line: number;
  values: { unit?: string; staircase?: string };
  faults?: { unit?: Finding };
}

const toWordSet = (list: string): ReadonlySet<string> => new Set(fold(list).split(/\s+/));
const SECTION_WORDS =
  toWordSet(`house building block wing entrance staircase stair section tower
  haus gebäude bauteil aufgang eingang treppenhaus stiege vorderhaus hinterhaus seitenflügel gartenhaus altbau neubau
  будинок корпус під'їзд секція парадне`);
const SIDE_WORDS = toWordSet(
  "links rechts mitte li re mi vorne hinten left right middle",
);
/** The maximum length of the number or letter that labels a section, such as the `A` in `Haus A`. */
const MAX_LABEL_LENGTH = 3;

function isSectionName(name: string): boolean {
  if (name.endsWith(":")) return true;
  const nameWords = fold(name).match(/[\p{L}\p{N}']+/gu) ?? [];
  const [longestWord, ...labels] = nameWords.toSorted((a, b) => b.length - a.length);
  if (SECTION_WORDS.has(longestWord ?? ""))
    return labels.every((label) => label.length <= MAX_LABEL_LENGTH);
  // The name of a floor is a section too, but only if it has a word and no side. So `2`, `G1` and `1. OG links` (first
  // floor, left) are units.
  const hasWord = nameWords.some((word) => /^\p{L}{2,}$/u.test(word));
  return (
    hasWord &&
    !nameWords.some((word) => SIDE_WORDS.has(word)) &&
    !("fault" in readFloor(name))
  );
}

const hasOnlyOneCell = ({ values, faults }: Line): boolean =>
  Object.keys(values).length === 1 && !faults;

/**
 * Finds the spreadsheet's subheadings: lines that contain only a section's name, such as `Haus A`, and have units below
 * them. If any line with a section's name also has other cells, such as a resident, the file uses these names for
 * units, and the result is empty.
 */
function findSubheadings<L extends Line>(lines: readonly L[]): Set<L> {
  const sectionLines = new Set(
    lines.filter(({ values }) => isSectionName(values.unit ?? "")),
  );
  if (![...sectionLines].every(hasOnlyOneCell)) return new Set();
  const lastUnitLine = lines.findLast((line) => !sectionLines.has(line))?.line ?? 0;
  const candidates = [...sectionLines].filter(({ line }) => line < lastUnitLine);
  // A single such line counts only at the top of the list. In the middle, it is more likely a unit, such as a rear
  // building that is let as a whole.
  return new Set(candidates.length > 1 || candidates[0] === lines[0] ? candidates : []);
}

/**
 * Returns the lines without the subheadings, and adds each subheading to `skippedItems`. A unit name that appears under
 * two subheadings gets an error unless the staircases differ, because the two units would otherwise be merged.
 */
export function removeSubheadings<L extends Line>(
  lines: readonly L[],
  skippedItems: LeftOut[],
): L[] {
  const subheadings = findSubheadings(lines);
  const sectionByUnit = new Map<string, number>();
  let section = 0;
  return lines.flatMap((line) => {
    if (subheadings.has(line)) {
      section = line.line;
      const reason = createFinding(
        "LINE_IS_SUBHEADING",
        "is a subheading; if it is a unit, fill another of its cells",
      );
      skippedItems.push(toLeftOut(`line ${line.line}`, reason));
      return [];
    }
    if (subheadings.size === 0 || line.values.unit === undefined) return line;
    const key = nameKey(`${line.values.staircase ?? ""}/${line.values.unit}`);
    if (!sectionByUnit.has(key)) sectionByUnit.set(key, section);
    if (sectionByUnit.get(key) === section) return line;
    const { unit: _, ...values } = line.values;
    const unit = createFinding(
      "UNIT_AMBIGUOUS",
      "also stands below another subheading; give each unit a name of its own",
    );
    return { ...line, values, faults: { ...line.faults, unit } };
  });
}
