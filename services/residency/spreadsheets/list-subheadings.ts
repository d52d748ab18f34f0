/** Finds the lines of a spreadsheet that name a part of the house in the column of the units: `Haus A`, `Erdgeschoss`. */
import { type Finding, finding, toLeftOut } from "#shared/tables/findings";
import { readFloor } from "#shared/tables/floors";
import type { LeftOut } from "#shared/tables/schemas";
import { fold } from "#shared/text/fold";
import { nameKey } from "#shared/text/name-key";

interface Line {
  line: number;
  values: { unit?: string };
  faults?: { unit?: Finding };
}

const words = (list: string): ReadonlySet<string> => new Set(fold(list).split(/\s+/));
const PARTS = words(`house building block wing entrance staircase stair section tower
  haus gebäude bauteil aufgang eingang treppenhaus stiege vorderhaus hinterhaus seitenflügel gartenhaus altbau neubau
  будинок корпус під'їзд секція парадне`);
const SIDES = words("links rechts mitte li re mi vorne hinten left right middle");
/** Of a part's number or letter. */
const MAX_MARK = 3;

function isPartOfHouse(name: string): boolean {
  if (name.endsWith(":")) return true;
  const all = fold(name).match(/[\p{L}\p{N}']+/gu) ?? [];
  const [part, ...marks] = all.toSorted((a, b) => b.length - a.length);
  if (PARTS.has(part ?? "")) return marks.every((mark) => mark.length <= MAX_MARK);
  // `2`, `G1` and `1. OG links` are flats.
  const isWorded = all.some((word) => /^\p{L}{2,}$/u.test(word));
  return (
    isWorded && !all.some((word) => SIDES.has(word)) && !("fault" in readFloor(name))
  );
}

const isAlone = ({ values, faults }: Line): boolean =>
  Object.keys(values).length === 1 && !faults;

/** A subheading stands alone in its line, above flats. Where a flat with a resident is called `EG`, `DG` is a flat too. */
function subheadingsIn<L extends Line>(lines: readonly L[]): Set<L> {
  const parts = new Set(lines.filter(({ values }) => isPartOfHouse(values.unit ?? "")));
  if (![...parts].every(isAlone)) return new Set();
  const lastFlat = lines.findLast((line) => !parts.has(line))?.line ?? 0;
  const above = [...parts].filter(({ line }) => line < lastFlat);
  // One in the middle divides nothing: it is a cellar or a rear building that is let as a whole.
  return new Set(above.length > 1 || above[0] === lines[0] ? above : []);
}

/** Adds the subheadings to `leftOut`. Flats of one name below two of them get a fault, because they would become one. */
export function withoutSubheadings<L extends Line>(
  lines: readonly L[],
  leftOut: LeftOut[],
): L[] {
  const subheadings = subheadingsIn(lines);
  const firstBelow = new Map<string, number>();
  let section = 0;
  return lines.flatMap((line) => {
    if (subheadings.has(line)) {
      section = line.line;
      const reason = finding(
        "LINE_IS_SUBHEADING",
        "is a subheading; if it is a unit, fill another of its cells",
      );
      leftOut.push(toLeftOut(`line ${line.line}`, reason));
      return [];
    }
    if (subheadings.size === 0 || line.values.unit === undefined) return line;
    const key = nameKey(line.values.unit);
    if (!firstBelow.has(key)) firstBelow.set(key, section);
    if (firstBelow.get(key) === section) return line;
    const { unit: _, ...values } = line.values;
    const unit = finding(
      "UNIT_AMBIGUOUS",
      "also stands below another subheading; give each unit a name of its own",
    );
    return { ...line, values, faults: { ...line.faults, unit } };
  });
}
