/**
 * Reads the sheets of a workbook (ECMA-376). The small readers on npm turn errors into blank cells, and drop number
 * formats and merged cells, each of which would be a silent misread.
 */
import { posix } from "node:path";
import { getFormatFromId } from "numfmt";
import { AppError } from "#backbone/basics";
import { TooMuchWorkError } from "../workers/errors.ts";
import { MalformedBodyError } from "./errors.ts";
import { indexOfLetter, type Line } from "./grid.ts";
import { TABLE_LIMITS } from "./limits.ts";
import { cellOf, type Stored } from "./xlsx-cell.ts";
import { partsOf, type Scan } from "./xlsx-parts.ts";

export interface Sheet {
  name: string;
  isHidden: boolean;
  lines: Line[];
}

interface Book {
  scan: Scan;
  strings: string[];
  /** Number formats by the index of their style. */
  patterns: string[];
  is1904: boolean;
  /** Counts cells against the limit. */
  spend(cells: number): void;
}

/** @throws MalformedBodyError, TooMuchWorkError */
export async function sheetsOf(bytes: Buffer): Promise<Sheet[]> {
  try {
    return await readBook(await partsOf(bytes));
  } catch (error) {
    if (error instanceof AppError) throw error;
    throw new MalformedBodyError(
      'The file is damaged, or an archive other than .xlsx. Save it as .xlsx or "CSV UTF-8" and send it again.',
    );
  }
}

async function readBook(scan: Scan): Promise<Sheet[]> {
  const main = (await linksOf(scan, "")).get("officeDocument") ?? "xl/workbook.xml";
  const links = await linksOf(scan, main);
  const listed: (Omit<Sheet, "lines"> & { id: string })[] = [];
  let is1904 = false;
  await scan(main, {
    open(tag, { name = "", state = "visible", date1904, ...others }) {
      if (tag === "workbookPr") is1904 ||= date1904 === "1" || date1904 === "true";
      if (tag !== "sheet") return;
      const [, id = ""] =
        Object.entries(others).find(([key]) => key.endsWith(":id")) ?? [];
      listed.push({ name, isHidden: state !== "visible", id });
    },
  });
  if (listed.length === 0) throw new Error("The archive has no sheets.");
  let cells = 0;
  const book: Book = {
    scan,
    is1904,
    strings: await stringsOf(scan, links.get("sharedStrings") ?? ""),
    patterns: await patternsOf(scan, links.get("styles") ?? ""),
    spend(more) {
      cells += more;
      if (cells > TABLE_LIMITS.maxCells)
        throw new TooMuchWorkError(`${TABLE_LIMITS.maxCells.toLocaleString("en")} cells`);
    },
  };
  const sheets: Sheet[] = [];
  for (const { id, ...sheet } of listed)
    sheets.push({ ...sheet, lines: await linesOf(book, links.get(id) ?? "") });
  return sheets;
}

/** The paths of the parts to which a part refers, by their id and by their kind. */
async function linksOf(scan: Scan, part: string): Promise<Map<string, string>> {
  const { dir, base } = posix.parse(part);
  const links = new Map<string, string>();
  await scan(posix.join(dir, "_rels", `${base}.rels`), {
    open(_, { Id, Type = "", Target }) {
      if (!Id || !Target) return;
      const path = posix.resolve("/", dir, Target).slice(1);
      links.set(Id, path).set(posix.basename(Type), path);
    },
  });
  return links;
}

async function stringsOf(scan: Scan, path: string): Promise<string[]> {
  const strings: string[] = [];
  let string = "";
  // A guide to pronunciation is no part of the text.
  let isGuide = false;
  await scan(path, {
    open(tag) {
      if (tag === "si") string = "";
      if (tag === "rPh") isGuide = true;
    },
    close(tag, text) {
      if (tag === "rPh") isGuide = false;
      if (tag === "t" && !isGuide) string += text;
      if (tag === "si") strings.push(string);
    },
  });
  return strings;
}

async function patternsOf(scan: Scan, path: string): Promise<string[]> {
  const own = new Map<string | undefined, string | undefined>();
  const patterns: string[] = [];
  let isOfCells = false;
  await scan(path, {
    open(tag, { numFmtId = "0", formatCode }) {
      if (tag === "numFmt") own.set(numFmtId, formatCode);
      if (tag === "cellXfs") isOfCells = true;
      if (tag === "xf" && isOfCells)
        patterns.push(
          own.get(numFmtId) || getFormatFromId(Number(numFmtId)) || "General",
        );
    },
    close(tag) {
      if (tag === "cellXfs") isOfCells = false;
    },
  });
  return patterns;
}

/** `B3` is column 1 of line 3. */
function addressOf(reference: string): { at: number; line: number } {
  const [, letters, line] = /^([A-Z]{1,3})(\d{1,7})$/.exec(reference) ?? [];
  if (!letters) throw new Error("A cell has no valid address.");
  return { at: indexOfLetter(letters), line: Number(line) };
}

async function linesOf(book: Book, path: string): Promise<Line[]> {
  const lines = new Map<number, Line>();
  const merges: string[] = [];
  let [line, at] = [0, -1];
  let stored: Stored = { type: "n", pattern: "General" };
  const isThere = await book.scan(path, {
    open(tag, { r, t = "n", s = "0", ref }) {
      if (tag === "row") [line, at] = [r ? addressOf(`A${r}`).line : line + 1, -1];
      if (tag === "f") stored.isFormula = true;
      if (tag === "mergeCell" && ref) merges.push(ref);
      if (tag !== "c") return;
      at = r ? addressOf(r).at : at + 1;
      stored = { type: t, pattern: book.patterns[Number(s)] ?? "General" };
    },
    close(tag, text) {
      if (tag === "t") stored.value = (stored.value ?? "") + text;
      if (tag === "v" && text !== "")
        stored.value = stored.type === "s" ? sharedText(book, text) : text;
      const cell = tag === "c" && cellOf(stored, book.is1904);
      if (!cell) return;
      const row = lines.get(line) ?? { line, cells: [] };
      book.spend(Math.max(1, at + 1 - row.cells.length));
      row.cells[at] = cell;
      lines.set(line, row);
    },
  });
  if (!isThere) throw new Error("A sheet is missing.");
  for (const range of merges) fillDown(book, lines, range);
  return [...lines.values()];
}

function sharedText({ strings }: Book, index: string): string {
  const text = strings[Number(index)];
  if (text === undefined) throw new Error("A shared text is missing.");
  return text;
}

/** A flat that is written once beside its three residents counts for each of them. */
function fillDown(book: Book, lines: ReadonlyMap<number, Line>, range: string): void {
  const [from = "", to = from] = range.split(":");
  const [{ at, line: first }, { line: last }] = [addressOf(from), addressOf(to)];
  const cell = lines.get(first)?.cells[at];
  if (!cell) return;
  for (let line = first + 1; line <= last; line++) {
    const cells = lines.get(line)?.cells;
    book.spend(Math.max(1, cells ? at + 1 - cells.length : 0));
    if (cells) cells[at] ??= { ...cell, merged: true };
  }
}
