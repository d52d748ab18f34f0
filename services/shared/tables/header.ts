/** Finds the header of a table, and which of its columns is which. */

import { excerpt, type FieldError } from "#backbone/basics";
import { fold } from "../text/fold.ts";
import type { ColumnDef, Columns } from "./columns.ts";
import { type Finding, finding } from "./findings.ts";
import { filledOf, indexOfLetter, type Line, letterOf, optionFault } from "./grid.ts";
import { joinHeadings, type Layout } from "./layout.ts";
import { TABLE_LIMITS } from "./limits.ts";

export interface Header extends Line {
  /** For each column that was found, its places in a line. */
  places: Map<string, number[]>;
  /** Why a place is not read, unless its heading is simply unknown. */
  reasons: Map<number, Finding>;
  /** The columns that the sender has named, now or for an earlier table with these headings. */
  mapped: Set<string>;
  /** The columns of amounts whose heading is their own name, not a synonym. */
  ownNamed: Set<string>;
  layout: Layout;
  /** An earlier table was imported with the same headings and mapping. */
  isKnown: boolean;
  /** What the sender has to decide. */
  questions: FieldError[];
}

/** `unit:Objekt` as a pair. */
type Mapping = readonly (readonly [name: string, column: string])[];
const IGNORE = "ignore";
const IGNORED = finding("COLUMN_IGNORED", "it is ignored on request");
const MAPPING = "/columns";
const MAX_HEADING = 100;

/** Makes `E-Mail` and `email` equal, and `Eigentuemer` and `Eigentümer`, and the Cyrillic and the Latin i. */
const keyOf = (heading: string): string =>
  fold(heading.slice(0, MAX_HEADING))
    .replace(/[^\p{L}\p{N}]/gu, "")
    .replaceAll("і", "i")
    .replace(/(?<=[aou])e/g, "");

/** `Anteil (‰)` and `Fläche in m²` without their remarks. */
const stemOf = (heading: string): string =>
  keyOf(heading.slice(0, MAX_HEADING).split(/[([（［]| in /)[0] ?? "");

const keysOf = (list = ""): Set<string> =>
  new Set(list.split(",").map(keyOf).filter(Boolean));

/** @param text `unit:Objekt,name:C,ignore:Notiz` @throws InvalidInputError */
function mappingOf(text: string | undefined, columns: Columns): Mapping {
  const names = [...Object.keys(columns), IGNORE];
  return (text?.split(",") ?? []).map((pair) => {
    const [name = "", ...rest] = pair.split(":").map((part) => part.trim());
    const column = rest.join(":");
    if (names.includes(name) && column !== "") return [name, column];
    throw optionFault(
      "columns",
      finding(
        "MAPPING_INVALID",
        `must be pairs such as ${names[0]}:B, of a heading or letter after one of ${names.join(", ")}`,
      ),
    );
  });
}

interface Sought extends ColumnDef {
  name: string;
  /** The keys of `headings`, `otherwise` and `vague`. */
  ranks: Set<string>[];
}

interface Heading {
  at: number;
  key: string;
  stem: string;
}

/** `Amount (EUR)` is still the amount of a table in euros, which `Amount (VAT)` is not. */
const isOwnName = ({ name, type }: Sought, heading: string, currency = ""): boolean =>
  type === "amount" &&
  [name, name + currency, `${name} in ${currency}`].map(keyOf).includes(keyOf(heading));

function isCalled(
  { type, several, ranks }: Sought,
  rank: number,
  { key, stem }: Heading,
): boolean {
  const has = (at: number, word: string): boolean => ranks[at]?.has(word) === true;
  if (rank === 0) return has(0, key);
  // Beside a name or an address, a remark may say that it is somebody else's.
  const plain = type === "text" || type === "phone" ? key : stem;
  const word = several ? plain.replace(/\d\d?$/, "") : plain;
  return has(rank, word) || (rank === 1 && has(0, word));
}

/** @returns false if another column is read instead */
function assign(
  header: Header,
  { name, several, unless = [], unlessNamed = [] }: Sought,
  found: number[],
  isMapped: boolean,
): boolean {
  const { places, reasons } = header;
  const before = places.get(name);
  const rival =
    before && (!several || isMapped)
      ? name
      : (unless.find((one) => places.has(one)) ??
        unlessNamed.find((one) => header.mapped.has(one)));
  if (!rival) places.set(name, [...(before ?? []), ...found]);
  else
    for (const at of found)
      reasons.set(at, finding("COLUMN_SUPERSEDED", `another column is read as ${rival}`));
  return !rival;
}

function choiceOf(
  { line, cells }: Line,
  name: string,
  found: readonly number[],
): FieldError {
  const all = found
    .slice(0, 10)
    .map((at) => `${letterOf(at)} (${excerpt(cells[at]?.text ?? "", 40)})`);
  return {
    path: `line ${line}, column ${name}`,
    ...finding(
      "COLUMN_AMBIGUOUS",
      `may be ${all.join(" or ")}; choose with columns=${name}:${letterOf(found[0] ?? 0)}`,
      { column: name },
    ),
  };
}

export class HeaderFinder {
  readonly #required: readonly string[];
  readonly #definitions: Columns;
  readonly #mapping: string | undefined;
  readonly #earlier: readonly Layout[];
  readonly #currency: string | undefined;
  readonly #headerLine: number | undefined;
  readonly #columns: Sought[];

  constructor(
    columns: Columns,
    required: readonly string[],
    options: { columns?: string | undefined; headerLine?: number | undefined },
    earlier: readonly Layout[] = [],
    currency?: string,
  ) {
    this.#required = required;
    this.#definitions = columns;
    // A wrong mapping is refused before the file is opened.
    mappingOf(options.columns, columns);
    this.#mapping = options.columns;
    this.#earlier = earlier;
    this.#currency = currency;
    this.#headerLine = options.headerLine;
    this.#columns = Object.entries(columns).map(([name, def]) => ({
      ...def,
      name,
      ranks: [
        keysOf(def.otherwise).has(keyOf(name)) ? def.headings : `${name},${def.headings}`,
        def.otherwise,
        def.vague,
      ].map(keysOf),
    }));
  }

  missingIn = ({ places }: Header): string[] =>
    this.#required.filter((name) => !places.has(name));

  /** The first line that names the required columns; without one, the line that comes closest. */
  find(lines: readonly Line[]): Header {
    const head = lines.slice(0, TABLE_LIMITS.headLines);
    const at = this.#headerLine;
    if (at !== undefined) {
      const line = lines.find((one) => one.line === at) ?? { line: at, cells: [] };
      return this.#read(line, head);
    }
    const all = head.map((line) => this.#read(line, head));
    const complete = all.filter((one) => this.missingIn(one).length === 0);
    const mapped = complete.filter(({ questions }) =>
      questions.every(({ path }) => path !== MAPPING),
    );
    const [first, ...later] = mapped.length > 0 ? mapped : complete;
    if (!first)
      return (
        all.toSorted((a, b) => b.places.size - a.places.size)[0] ??
        this.#read({ line: 1, cells: [] }, [])
      );
    // A title may begin with a heading too: "Wohnung", or "Einheit: alle".
    const isBetter = (one: Header): boolean =>
      one.places.size > first.places.size &&
      filledOf(one).length > filledOf(first).length;
    return (filledOf(first).length <= 2 && later.find(isBetter)) || first;
  }

  #read(line: Line, head: readonly Line[]): Header {
    const cells = Array.from(
      line.cells.slice(0, TABLE_LIMITS.maxColumns),
      (cell, at) => ({
        column: letterOf(at),
        heading: excerpt(cell?.text ?? "", MAX_HEADING),
      }),
    );
    const joined = joinHeadings(cells);
    const earlier = this.#earlier.find((one) => joined !== "" && one.headings === joined);
    const layout = { headings: joined, columns: this.#mapping ?? earlier?.columns };
    const mapping = mappingOf(layout.columns, this.#definitions);
    const header: Header = {
      ...line,
      places: new Map(),
      reasons: new Map(),
      mapped: new Set(mapping.map(([name]) => name)),
      ownNamed: new Set(),
      layout,
      isKnown: earlier !== undefined && earlier.columns === layout.columns,
      questions: [],
    };
    const { places } = header;
    const headings = Array.from(
      line.cells.slice(0, TABLE_LIMITS.maxColumns),
      (cell, at) => ({
        at,
        key: keyOf(cell?.text ?? ""),
        stem: stemOf(cell?.text ?? ""),
      }),
    );
    const taken = this.#map(
      header,
      mapping,
      headings.map(({ key }) => key),
      head,
    );
    const below = head.filter((one) => one.line > line.line);
    const seek = (sought: Sought, rank: number): void => {
      const { name, several, fits, misfits, dispensable } = sought;
      const headingAt = (at: number): string => cells[at]?.heading ?? "";
      const isMisfit = (at: number): boolean => {
        const texts = below.flatMap(({ cells }) => cells[at]?.text ?? []);
        return (
          texts.filter((text) => misfits?.(text, headingAt(at))).length > texts.length / 2
        );
      };
      const free = headings.filter(({ at }) => !taken.has(at));
      const own = free.filter(
        ({ at }) => rank === 0 && isOwnName(sought, headingAt(at), this.#currency),
      );
      const isOwn = own.length === 1;
      const found = (isOwn ? own : free.filter((one) => isCalled(sought, rank, one)))
        .map(({ at }) => at)
        .filter((at) => !isMisfit(at))
        .filter(
          (at) =>
            rank < 2 || !fits || below.some(({ cells }) => fits(cells[at]?.text ?? "")),
        );
      const isAmbiguous = found.length > 1 && rank > 0 && !several;
      if (found.length === 0 || (isAmbiguous && dispensable)) return;
      if (!assign(header, sought, found, header.mapped.has(name))) return;
      if (isAmbiguous) header.questions.push(choiceOf(line, name, found));
      if (isOwn) header.ownNamed.add(name);
      for (const at of found) taken.add(at);
    };
    for (const rank of [0, 1, 2]) for (const sought of this.#columns) seek(sought, rank);
    for (const { name, firstOfTwo = "" } of this.#columns) {
      const twins = places.get(firstOfTwo) ?? [];
      if (!places.has(name) && twins.length > 1) places.set(name, twins.splice(0, 1));
    }
    return header;
  }

  /** Applies the sender's mapping. @returns the places that it names */
  #map(
    { places, reasons, questions }: Header,
    mapping: Mapping,
    keys: readonly string[],
    head: readonly Line[],
  ): Set<number> {
    const width = Math.max(0, ...head.map(({ cells }) => cells.length));
    const taken = new Set<number>();
    for (const [name, column] of mapping) {
      const named = [...keys.keys()].filter(
        (at) => keys[at] !== "" && keys[at] === keyOf(column),
      );
      const [at = /^[A-Z]{1,2}$/.test(column) ? indexOfLetter(column) : width, twin] =
        named;
      if (at >= width || twin !== undefined || taken.has(at)) {
        const fault = finding(
          "MAPPING_INVALID",
          `must name each column once, by its letter or by a heading that occurs once; ${excerpt(column, 40)} does not`,
        );
        questions.push({ path: MAPPING, ...fault });
        continue;
      }
      taken.add(at);
      if (name === IGNORE) reasons.set(at, IGNORED);
      else places.set(name, [...(places.get(name) ?? []), at]);
    }
    return taken;
  }
}
