/**
 * Finds the unit that a row of an import names. In many buildings the numbers begin again in each staircase, so a unit
 * is identified by its staircase and its number. For example, the row with the staircase `2` and the unit `1` names the
 * unit `2/1`.
 */
import { unitKey } from "../text/name-key.ts";
import type { ColumnDef } from "./columns.ts";
import { createFinding, type Finding } from "./findings.ts";

export const UNIT_COLUMN = {
  type: "text",
  isName: true,
  headings: "flat, apartment, Wohnung, Einheit, квартира",
  fallbackHeadings: `unit name, unit no, unit number, flat no, flat number, apartment no, apartment number, apt, apt no, WE,
    WE-Nr, Whg, Whg-Nr, Wohnung Nr, Wohnungsnr, Wohnungsnummer, Wohneinheit, Einheit Nr, Mieteinheit, Top, Top Nr, Tür,
    Tür Nr, кв, № кв, № квартири, номер квартири, приміщення`,
} as const satisfies ColumnDef;

export const STAIRCASE_COLUMN = {
  type: "text",
  isName: true,
  headings: "stairwell, entrance, Treppenhaus, Aufgang, Stiege, під'їзд",
  fallbackHeadings: "stair, Stg, Stiege Nr, Eingang, Hauseingang, Treppe, секція",
  // Such a column may also have the name or address of the whole building, so it counts only with values such as `B`.
  vagueHeadings: "building, house, block, Haus, Gebäude, корпус",
  isPlausible: (text) => /^((haus|block) )?[\p{L}\d]{1,3}$/iu.test(text),
  // `Eingang` also means an incoming payment, so a column of amounts or dates is ruled out.
  isImplausible: (text) => /\d[.,]\d\d|\d-\d\d-\d/.test(text),
  dispensable: true,
} as const satisfies ColumnDef;

/** A stored unit, or a row's cells about a unit. */
export interface NamedUnit {
  name: string;
  staircase?: string | null | undefined;
}

export interface UnitMatch<U> {
  /** Several units fit if they have the same name, such as a removed unit and its successor. */
  units: U[];
  /** Set if the row may just as well name another unit, for example because its staircase differs. */
  isDoubtful?: true;
  fault?: Finding;
}

const dropDecimals = (text: string): string => text.replace(/^(\d+)[.,]0+$/, "$1");

/** Removes what spreadsheet programs add to a number or drop from it, so that `007`, `7` and `7.0` are equal. */
export const toNumberKey = (key: string): string =>
  dropDecimals(key.replace(/^0+(?=\d)/, ""));

/** Matches a word before a number or letter, as in `Stiege 2` and `Top 1`. */
const LABEL =
  /(?<!\p{L})(?:stiege|stg|staircase|entrance|aufgang|eingang|під'їзд|top|tür)(?:[. ]{1,2}|(?=\d))(?=.)/gu;
const toKey = (text: string): string => unitKey(text).replace(LABEL, "");

/** Returns the letters and numbers of a name, so that `A1`, `A-01` and `A/1` all give `a 1`. */
const toWords = (text: string): string =>
  (toKey(text).match(/\p{L}+|\d+/gu) ?? []).map(toNumberKey).join(" ");

/** The comparison keys of a unit or a row. */
interface Keys {
  name: string;
  /** Empty if no staircase is given. */
  staircase: string;
  /** The name without the staircase before it. */
  number: string;
  /** Whether the name begins with the unit's own staircase and a slash. */
  hasPrefix: boolean;
  /** The staircase and the number, such as `2/1`. */
  place: string;
  /** The place that the name alone states, or an empty string if the name has no slash. */
  namedPlace: string;
}

export function toUnitKeys(unit: NamedUnit): Keys {
  const staircase = toNumberKey(toKey(unit.staircase ?? ""));
  const [head = "", ...tail] = unit.name.split("/").map(toKey).map(dropDecimals);
  const namedPlace = tail.length > 0 ? [toNumberKey(head), ...tail].join("/") : "";
  const hasPrefix = staircase !== "" && namedPlace.startsWith(`${staircase}/`);
  const number = hasPrefix
    ? namedPlace.slice(staircase.length + 1)
    : [head, ...tail].join("/");
  const place = `${staircase}/${number}`;
  return { name: unitKey(unit.name), staircase, number, hasPrefix, place, namedPlace };
}

/** Returns the staircases in which each number occurs. */
function groupStaircases(keys: readonly Keys[]): Map<string, Set<string>> {
  const staircases = new Map<string, Set<string>>();
  for (const { number, staircase } of keys)
    if (staircase) staircases.getOrInsert(number, new Set()).add(staircase);
  return staircases;
}

const STAIRCASE_MISSING = createFinding(
  "STAIRCASE_MISSING",
  "needs its staircase, because the numbers begin again in each; add the column staircase, or write it as in 2/1",
);

export const explainDoubt = ({ name }: NamedUnit): Finding =>
  createFinding(
    "STAIRCASE_UNCLEAR",
    `may or may not be the unit ${name}; enter that unit's staircase, or give its exact name and staircase in the row`,
    { unit: name },
  );

type Entry<U> = Keys & { unit: U };

export class UnitMatcher<U extends NamedUnit> {
  /** Whether the file or the building shows that the numbers begin again in each staircase. */
  readonly repeatsNumbers: boolean;
  readonly #fileRepeatsNumbers: boolean;
  readonly #byName: Map<string, Entry<U>[]>;
  readonly #byNumber: Map<string, Entry<U>[]>;
  readonly #byPlace: Map<string, Entry<U>[]>;
  readonly #byNamedPlace: Map<string, Entry<U>[]>;
  readonly #byWords = new Map<string, Entry<U>[]>();
  readonly #namesInFile: Set<string>;
  readonly #staircasesInFile: Map<string, Set<string>>;
  /** For each number, the file's staircases that have no stored unit with it. */
  readonly #unmatchedStaircases: Map<string, Set<string>>;

  /** @param rows all rows of the file, because the other rows may show what one of them means */
  constructor(units: readonly U[], rows: readonly NamedUnit[]) {
    const entries = units.map((unit) => ({ ...toUnitKeys(unit), unit }));
    const located = entries.filter(({ staircase }) => staircase);
    this.#byName = Map.groupBy(entries, ({ name }) => name);
    this.#byNumber = Map.groupBy(located, ({ number }) => number);
    this.#byPlace = Map.groupBy(located, ({ place }) => place);
    this.#byNamedPlace = Map.groupBy(entries, ({ namedPlace }) => namedPlace);
    for (const entry of entries) {
      const placeWords = toWords(`${entry.staircase}/${entry.number.split("/").at(-1)}`);
      for (const words of [
        toWords(entry.unit.name),
        ...(entry.staircase && [placeWords]),
      ])
        this.#byWords.getOrInsert(words, []).push(entry);
    }
    const rowKeys = rows.map(toUnitKeys);
    this.#namesInFile = new Set(rowKeys.map(({ name }) => name));
    this.#staircasesInFile = groupStaircases(rowKeys);
    this.#unmatchedStaircases = groupStaircases(
      rowKeys.filter((keys) => this.#findByPlace(keys).length === 0),
    );
    this.#fileRepeatsNumbers = this.#staircasesInFile
      .values()
      .some(({ size }) => size > 1);
    this.repeatsNumbers =
      this.#fileRepeatsNumbers || located.some(({ hasPrefix }) => hasPrefix);
  }

  /** @param isEligible limits the result to some of the units, such as those that exist on a day */
  match(row: NamedUnit, isEligible: (unit: U) => boolean = () => true): UnitMatch<U> {
    const keys = toUnitKeys(row);
    const eligible = (entries: Entry<U>[] = []): Entry<U>[] =>
      entries.filter(({ unit }) => isEligible(unit));
    const named = eligible(this.#byName.get(keys.name));
    const numbered = eligible(this.#byNumber.get(keys.number));
    if (!keys.staircase) {
      const placed = eligible(this.#byPlace.get(keys.namedPlace));
      return this.#matchWithoutStaircase(keys, named, numbered, placed);
    }
    const placed = eligible(this.#findByPlace(keys));
    const exact = placed.filter(({ name }) => name === keys.name);
    if (placed.length > 0) return toMatch(exact.length > 0 ? exact : placed);
    const [namesake] = named;
    // Where numbers repeat, the same number in another staircase is another unit.
    if (!namesake || (namesake.staircase && !namesake.hasPrefix && this.repeatsNumbers))
      return toMatch(eligible(this.#findSimilar(keys)), true);
    if (namesake.staircase) return toMatch(named, true);
    return (this.#unmatchedStaircases.get(keys.number)?.size ?? 0) > 1
      ? { units: [], fault: explainDoubt(namesake.unit) }
      : toMatch(named, numbered.length > 0);
  }

  /** Returns the unique name for a new unit, such as `2/1`. A name that has its staircase, such as `A1`, is kept. */
  qualify(row: NamedUnit): string {
    const { name, staircase, number, hasPrefix } = toUnitKeys(row);
    const isUnique =
      this.#staircasesInFile.get(number)?.size === 1 && !this.#byName.has(name);
    const [firstWord, secondWord = ""] = toWords(row.name).split(" ");
    const hasOtherPrefix = firstWord === staircase && /^\d/.test(secondWord) && isUnique;
    return !name || !staircase || hasPrefix || hasOtherPrefix
      ? row.name
      : `${dropDecimals(row.staircase ?? "")}/${row.name}`;
  }

  #matchWithoutStaircase(
    { number }: Keys,
    named: Entry<U>[],
    numbered: Entry<U>[],
    placed: Entry<U>[],
  ): UnitMatch<U> {
    const [namesake] = named;
    const isInOtherStaircase =
      numbered.some(({ staircase, hasPrefix }) =>
        namesake ? staircase !== namesake.staircase : hasPrefix,
      ) ||
      // Some lists name the staircase only in its first row.
      (this.#fileRepeatsNumbers &&
        (this.#staircasesInFile.has(number) || /^\d[^/]*$/.test(number)));
    if (namesake && (!namesake.staircase || namesake.hasPrefix)) return toMatch(named);
    if (!namesake && placed.length > 0) return toMatch(placed);
    return isInOtherStaircase ? { units: [], fault: STAIRCASE_MISSING } : toMatch(named);
  }

  /** Returns the units with this staircase and number, or else those that are named so, such as `2/1`. */
  #findByPlace({ name, place }: Keys): Entry<U>[] {
    return (
      this.#byPlace.get(place) ??
      (this.#byNamedPlace.get(place) ?? []).filter(
        (entry) => entry.name === name || !this.#namesInFile.has(entry.name),
      )
    );
  }

  /** Returns a unit that may have been named after this staircase and number by hand, such as `A1` or `2-01`. */
  #findSimilar({ staircase, place }: Keys): Entry<U>[] {
    return (this.#byWords.get(toWords(place)) ?? [])
      .filter(
        (entry) =>
          [staircase, ""].includes(entry.staircase) &&
          !this.#namesInFile.has(entry.name) &&
          !this.#staircasesInFile.get(entry.number)?.has(entry.staircase),
      )
      .slice(0, 1);
  }
}

const toMatch = <U>(entries: Entry<U>[], isDoubtful = false): UnitMatch<U> => ({
  units: entries.map(({ unit }) => unit),
  ...(isDoubtful && entries.length > 0 && { isDoubtful }),
});
