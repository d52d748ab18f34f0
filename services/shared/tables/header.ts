/**
 * Finds the header line of an uploaded table, and decides which of the file's columns holds which field of the import.
 */

import { excerpt, type FieldError } from "#backbone/basics";
import { fold } from "../text/fold.ts";
import type { ColumnDef, Columns } from "./columns.ts";
import { createFinding, type Finding } from "./findings.ts";
import {
  createOptionError,
  type Line,
  listFilledCells,
  toColumnIndex,
  toColumnLetter,
} from "./grid.ts";
import { joinHeadings, type Layout } from "./layout.ts";
import { TABLE_LIMITS } from "./limits.ts";

export interface Header extends Line {
  /** For each field that was found, the indexes of its columns in the file. */
  columnsByField: Map<string, number[]>;
  /** The reason why a column is not read, by column index. A column whose heading is simply unknown has no entry. */
  skipReasons: Map<number, Finding>;
  /**
   * The fields to which the user has explicitly assigned a column, in this request or for an earlier file with the same
   * headings.
   */
  mappedFields: Set<string>;
  /**
   * The amount fields whose column heading is exactly the field's name, such as `Amount` for the field `amount`, and
   * not just a synonym.
   */
  exactlyNamedFields: Set<string>;
  layout: Layout;
  /** Whether an earlier file was imported with the same headings and the same mapping of columns. */
  isKnownLayout: boolean;
  /** The problems that the user must resolve before the import can run, such as two columns that fit the same field. */
  errors: FieldError[];
}

/** The user's assignment of columns to fields. For example, `unit:Objekt` becomes the pair `["unit", "Objekt"]`. */
type Mapping = readonly (readonly [name: string, column: string])[];
const IGNORE = "ignore";
const IGNORED_REASON = createFinding("COLUMN_IGNORED", "it is ignored on request");
const MAPPING_PATH = "/columns";
const MAX_HEADING_LENGTH = 100;

/**
 * Returns the key by which headings are compared. For example, `E-Mail` and `email` get the same key, and so do
 * `Eigentuemer` and `Eigentümer`. The Cyrillic and the Latin i are treated as equal.
 */
export const toHeadingKey = (heading: string): string =>
  fold(heading.slice(0, MAX_HEADING_LENGTH))
    .replace(/[^\p{L}\p{N}]/gu, "")
    .replaceAll("і", "i")
    .replace(/(?<=[aou])e/g, "");

/**
 * Returns the key of a heading without a trailing remark, so `Anteil (‰)` matches `Anteil`, and `Fläche in m²` matches
 * `Fläche`.
 */
const toHeadingStem = (heading: string): string =>
  toHeadingKey(heading.slice(0, MAX_HEADING_LENGTH).split(/[([（［]| in /)[0] ?? "");

const toHeadingKeys = (list = ""): Set<string> =>
  new Set(list.split(",").map(toHeadingKey).filter(Boolean));

/**
 * Parses the query parameter `columns`, such as `unit:Objekt,name:C,ignore:Notiz`.
 * @throws InvalidInputError if a pair names an unknown field or lacks its column
 */
function parseMapping(text: string | undefined, columns: Columns): Mapping {
  const names = [...Object.keys(columns), IGNORE];
  return (text?.split(",") ?? []).map((pair) => {
    const [name = "", ...rest] = pair.split(":").map((part) => part.trim());
    const column = rest.join(":");
    if (names.includes(name) && column !== "") return [name, column];
    throw createOptionError(
      "columns",
      createFinding(
        "MAPPING_INVALID",
        `must be pairs such as ${names[0]}:B, of a heading or letter after one of ${names.join(", ")}`,
      ),
    );
  });
}

interface Field extends ColumnDef {
  name: string;
  /**
   * The comparison keys of the field's headings, in order of preference: rank 0 is `headings`, rank 1 is
   * `fallbackHeadings`, and rank 2 is `vagueHeadings`.
   */
  keysByRank: Set<string>[];
}

interface Heading {
  columnIndex: number;
  key: string;
  stem: string;
}

/**
 * Returns whether the field holds amounts, and the heading is exactly the field's name, optionally with the table's
 * currency. For the field `amount` in a table in euros, `Amount (EUR)` counts, but `Amount (VAT)` doesn't.
 */
const isFieldName = ({ name, type }: Field, heading: string, currency = ""): boolean =>
  type === "amount" &&
  [name, name + currency, `${name} in ${currency}`]
    .map(toHeadingKey)
    .includes(toHeadingKey(heading));

function matchesHeading(
  { type, allowsMultiple, keysByRank }: Field,
  rank: number,
  { key, stem }: Heading,
): boolean {
  const hasKey = (listRank: number, word: string): boolean =>
    keysByRank[listRank]?.has(word) === true;
  if (rank === 0) return hasKey(0, key);
  // A remark at the end of a heading is normally ignored, by comparing the heading's `stem`. For text and phone fields
  // the whole heading must match, because the remark may say that the column is about somebody else, as in `Name
  // (owner)`.
  const comparedKey = type === "text" || type === "phone" ? key : stem;
  const word = allowsMultiple ? comparedKey.replace(/\d\d?$/, "") : comparedKey;
  return hasKey(rank, word) || (rank === 1 && hasKey(0, word));
}

/**
 * Assigns the matching columns of the file to the field. Returns false if another column is already read as this field
 * or as a field that supersedes it. The reason for skipping the matching columns is then recorded in the header.
 */
function assignColumns(
  header: Header,
  { name, allowsMultiple, supersededBy = [], supersededByMapped = [] }: Field,
  matchingColumns: number[],
  isMapped: boolean,
): boolean {
  const { columnsByField, skipReasons } = header;
  const assignedColumns = columnsByField.get(name);
  const supersedingField =
    assignedColumns && (!allowsMultiple || isMapped)
      ? name
      : (supersededBy.find((fieldName) => columnsByField.has(fieldName)) ??
        supersededByMapped.find((fieldName) => header.mappedFields.has(fieldName)));
  if (!supersedingField)
    columnsByField.set(name, [...(assignedColumns ?? []), ...matchingColumns]);
  else
    for (const columnIndex of matchingColumns)
      skipReasons.set(
        columnIndex,
        createFinding(
          "COLUMN_SUPERSEDED",
          `another column is read as ${supersedingField}`,
        ),
      );
  return !supersedingField;
}

function createAmbiguityError(
  { line, cells }: Line,
  name: string,
  matchingColumns: readonly number[],
): FieldError {
  const labels = matchingColumns
    .slice(0, 10)
    .map(
      (columnIndex) =>
        `${toColumnLetter(columnIndex)} (${excerpt(cells[columnIndex]?.text ?? "", 40)})`,
    );
  return {
    path: `line ${line}, column ${name}`,
    ...createFinding(
      "COLUMN_AMBIGUOUS",
      `may be ${labels.join(" or ")}; choose with columns=${name}:${toColumnLetter(matchingColumns[0] ?? 0)}`,
      { column: name },
    ),
  };
}

export class HeaderFinder {
  readonly #required: readonly string[];
  readonly #definitions: Columns;
  readonly #mapping: string | undefined;
  readonly #earlierLayouts: readonly Layout[];
  readonly #currency: string | undefined;
  readonly #headerLine: number | undefined;
  readonly #fields: Field[];

  constructor(
    columns: Columns,
    required: readonly string[],
    options: { columns?: string | undefined; headerLine?: number | undefined },
    earlierLayouts: readonly Layout[] = [],
    currency?: string,
  ) {
    this.#required = required;
    this.#definitions = columns;
    // The mapping is parsed here only to reject an invalid mapping before the file is opened.
    parseMapping(options.columns, columns);
    this.#mapping = options.columns;
    this.#earlierLayouts = earlierLayouts;
    this.#currency = currency;
    this.#headerLine = options.headerLine;
    this.#fields = Object.entries(columns).map(([name, def]) => ({
      ...def,
      name,
      keysByRank: [
        toHeadingKeys(def.fallbackHeadings).has(toHeadingKey(name))
          ? def.headings
          : `${name},${def.headings}`,
        def.fallbackHeadings,
        def.vagueHeadings,
      ].map(toHeadingKeys),
    }));
  }

  listMissingFields = ({ columnsByField }: Header): string[] =>
    this.#required.filter((name) => !columnsByField.has(name));

  /**
   * Returns the header. Unless the user has named its line, it is normally the first line that has a heading for every
   * required field. If there is no such line, it is the line with the most recognised fields.
   */
  find(lines: readonly Line[]): Header {
    const firstLines = lines.slice(0, TABLE_LIMITS.headLines);
    const headerLine = this.#headerLine;
    if (headerLine !== undefined) {
      const line = lines.find((candidate) => candidate.line === headerLine) ?? {
        line: headerLine,
        cells: [],
      };
      return this.#readAsHeader(line, firstLines);
    }
    const candidates = firstLines.map((line) => this.#readAsHeader(line, firstLines));
    const completeHeaders = candidates.filter(
      (candidate) => this.listMissingFields(candidate).length === 0,
    );
    const validHeaders = completeHeaders.filter(({ errors }) =>
      errors.every(({ path }) => path !== MAPPING_PATH),
    );
    const [firstHeader, ...laterHeaders] =
      validHeaders.length > 0 ? validHeaders : completeHeaders;
    if (!firstHeader)
      return (
        candidates.toSorted((a, b) => b.columnsByField.size - a.columnsByField.size)[0] ??
        this.#readAsHeader({ line: 1, cells: [] }, [])
      );
    // A title above the table can look like a header, such as "Wohnung" (flat). So if the first candidate has at most
    // two cells, a later line is preferred if it has more cells and more recognised fields.
    const isBetter = (candidate: Header): boolean =>
      candidate.columnsByField.size > firstHeader.columnsByField.size &&
      listFilledCells(candidate).length > listFilledCells(firstHeader).length;
    return (
      (listFilledCells(firstHeader).length <= 2 && laterHeaders.find(isBetter)) ||
      firstHeader
    );
  }

  #readAsHeader(line: Line, firstLines: readonly Line[]): Header {
    const cells = Array.from(
      line.cells.slice(0, TABLE_LIMITS.maxColumns),
      (cell, columnIndex) => ({
        column: toColumnLetter(columnIndex),
        heading: excerpt(cell?.text ?? "", MAX_HEADING_LENGTH),
      }),
    );
    const headingsKey = joinHeadings(cells);
    const earlierLayout = this.#earlierLayouts.find(
      (layout) => headingsKey !== "" && layout.headings === headingsKey,
    );
    const layout = {
      headings: headingsKey,
      columns: this.#mapping ?? earlierLayout?.columns,
    };
    const mapping = parseMapping(layout.columns, this.#definitions);
    const header: Header = {
      ...line,
      columnsByField: new Map(),
      skipReasons: new Map(),
      mappedFields: new Set(mapping.map(([name]) => name)),
      exactlyNamedFields: new Set(),
      layout,
      isKnownLayout:
        earlierLayout !== undefined && earlierLayout.columns === layout.columns,
      errors: [],
    };
    const { columnsByField } = header;
    const headings = Array.from(
      line.cells.slice(0, TABLE_LIMITS.maxColumns),
      (cell, columnIndex) => ({
        columnIndex,
        key: toHeadingKey(cell?.text ?? ""),
        stem: toHeadingStem(cell?.text ?? ""),
      }),
    );
    const usedColumns = this.#applyMapping(
      header,
      mapping,
      headings.map(({ key }) => key),
      firstLines,
    );
    const linesBelow = firstLines.filter((candidate) => candidate.line > line.line);
    const findColumns = (field: Field, rank: number): void => {
      const { name, allowsMultiple, isPlausible, isImplausible, dispensable } = field;
      const getHeading = (columnIndex: number): string =>
        cells[columnIndex]?.heading ?? "";
      const hasWrongContent = (columnIndex: number): boolean => {
        const texts = linesBelow.flatMap(({ cells }) => cells[columnIndex]?.text ?? []);
        return (
          texts.filter((text) => isImplausible?.(text, getHeading(columnIndex))).length >
          texts.length / 2
        );
      };
      const unusedHeadings = headings.filter(
        ({ columnIndex }) => !usedColumns.has(columnIndex),
      );
      const exactMatches = unusedHeadings.filter(
        ({ columnIndex }) =>
          rank === 0 && isFieldName(field, getHeading(columnIndex), this.#currency),
      );
      const hasExactMatch = exactMatches.length === 1;
      const matchingColumns = (
        hasExactMatch
          ? exactMatches
          : unusedHeadings.filter((heading) => matchesHeading(field, rank, heading))
      )
        .map(({ columnIndex }) => columnIndex)
        .filter((columnIndex) => !hasWrongContent(columnIndex))
        .filter(
          (columnIndex) =>
            rank < 2 ||
            !isPlausible ||
            linesBelow.some(({ cells }) => isPlausible(cells[columnIndex]?.text ?? "")),
        );
      const isAmbiguous = matchingColumns.length > 1 && rank > 0 && !allowsMultiple;
      if (matchingColumns.length === 0 || (isAmbiguous && dispensable)) return;
      if (!assignColumns(header, field, matchingColumns, header.mappedFields.has(name)))
        return;
      if (isAmbiguous)
        header.errors.push(createAmbiguityError(line, name, matchingColumns));
      if (hasExactMatch) header.exactlyNamedFields.add(name);
      for (const columnIndex of matchingColumns) usedColumns.add(columnIndex);
    };
    for (const rank of [0, 1, 2])
      for (const field of this.#fields) findColumns(field, rank);
    for (const { name, firstDuplicateOf = "" } of this.#fields) {
      const duplicates = columnsByField.get(firstDuplicateOf) ?? [];
      if (!columnsByField.has(name) && duplicates.length > 1)
        columnsByField.set(name, duplicates.splice(0, 1));
    }
    return header;
  }

  /**
   * Assigns columns to fields as the user's mapping says, and returns the indexes of the columns that the mapping
   * names.
   */
  #applyMapping(
    { columnsByField, skipReasons, errors }: Header,
    mapping: Mapping,
    keys: readonly string[],
    firstLines: readonly Line[],
  ): Set<number> {
    const width = Math.max(0, ...firstLines.map(({ cells }) => cells.length));
    const usedColumns = new Set<number>();
    for (const [name, column] of mapping) {
      const matchingColumns = [...keys.keys()].filter(
        (columnIndex) =>
          keys[columnIndex] !== "" && keys[columnIndex] === toHeadingKey(column),
      );
      const [
        columnIndex = /^[A-Z]{1,2}$/.test(column) ? toColumnIndex(column) : width,
        secondMatch,
      ] = matchingColumns;
      if (
        columnIndex >= width ||
        secondMatch !== undefined ||
        usedColumns.has(columnIndex)
      ) {
        const fault = createFinding(
          "MAPPING_INVALID",
          `must name each column once, by its letter or by a heading that occurs once; ${excerpt(column, 40)} does not`,
        );
        errors.push({ path: MAPPING_PATH, ...fault });
        continue;
      }
      usedColumns.add(columnIndex);
      if (name === IGNORE) skipReasons.set(columnIndex, IGNORED_REASON);
      else columnsByField.set(name, [...(columnsByField.get(name) ?? []), columnIndex]);
    }
    return usedColumns;
  }
}
