/**
 * Reads the sheets of an .xlsx workbook (ECMA-376). We don't use one of the small readers on npm, because they turn
 * error cells into blank cells, and drop number formats and merged cells. Each of those would silently import wrong
 * data.
 */
import { posix } from "node:path";
import { getFormatFromId } from "numfmt";
import { AppError } from "#backbone/basics";
import { TooMuchWorkError } from "../workers/errors.ts";
import { MalformedBodyError } from "./errors.ts";
import { type Line, toColumnIndex } from "./grid.ts";
import { TABLE_LIMITS } from "./limits.ts";
import { convertCell, type RawCell } from "./xlsx-cell.ts";
import { openWorkbookArchive, type ScanPart } from "./xlsx-parts.ts";

export interface Sheet {
  name: string;
  isHidden: boolean;
  lines: Line[];
}

interface Workbook {
  scan: ScanPart;
  strings: string[];
  /** The number format of each cell style, by the style's index. */
  numberFormats: string[];
  is1904: boolean;
  /** Adds to the number of cells read so far, and throws TooMuchWorkError if the total exceeds the limit. */
  countCells(cells: number): void;
}

/**
 * Returns all sheets of an .xlsx file with their cells.
 * @throws MalformedBodyError if the file is damaged or is not a workbook
 * @throws TooMuchWorkError if the file exceeds a limit
 */
export async function readSheets(bytes: Buffer): Promise<Sheet[]> {
  try {
    return await readWorkbook(await openWorkbookArchive(bytes));
  } catch (error) {
    if (error instanceof AppError) throw error;
    throw new MalformedBodyError(
      'The file is damaged, or an archive other than .xlsx. Save it as .xlsx or "CSV UTF-8" and send it again.',
    );
  }
}

async function readWorkbook(scan: ScanPart): Promise<Sheet[]> {
  const workbookPath =
    (await readRelationships(scan, "")).get("officeDocument") ?? "xl/workbook.xml";
  const relationships = await readRelationships(scan, workbookPath);
  const sheetEntries: (Omit<Sheet, "lines"> & { id: string })[] = [];
  let is1904 = false;
  await scan(workbookPath, {
    open(tag, { name = "", state = "visible", date1904, ...otherAttributes }) {
      if (tag === "workbookPr") is1904 ||= date1904 === "1" || date1904 === "true";
      if (tag !== "sheet") return;
      const [, id = ""] =
        Object.entries(otherAttributes).find(([key]) => key.endsWith(":id")) ?? [];
      sheetEntries.push({ name, isHidden: state !== "visible", id });
    },
  });
  if (sheetEntries.length === 0) throw new Error("The archive has no sheets.");
  let cellCount = 0;
  const workbook: Workbook = {
    scan,
    is1904,
    strings: await readSharedStrings(scan, relationships.get("sharedStrings") ?? ""),
    numberFormats: await readNumberFormats(scan, relationships.get("styles") ?? ""),
    countCells(count) {
      cellCount += count;
      if (cellCount > TABLE_LIMITS.maxCells)
        throw new TooMuchWorkError(`${TABLE_LIMITS.maxCells.toLocaleString("en")} cells`);
    },
  };
  const sheets: Sheet[] = [];
  for (const { id, ...sheet } of sheetEntries)
    sheets.push({
      ...sheet,
      lines: await readLines(workbook, relationships.get(id) ?? ""),
    });
  return sheets;
}

/**
 * Returns the paths of the files in the archive that the file `part` refers to. Each path can be looked up both by its
 * relationship's id and by its type, such as `styles`.
 */
async function readRelationships(
  scan: ScanPart,
  part: string,
): Promise<Map<string, string>> {
  const { dir, base } = posix.parse(part);
  const relationships = new Map<string, string>();
  await scan(posix.join(dir, "_rels", `${base}.rels`), {
    open(_, { Id, Type = "", Target }) {
      if (!Id || !Target) return;
      const path = posix.resolve("/", dir, Target).slice(1);
      relationships.set(Id, path).set(posix.basename(Type), path);
    },
  });
  return relationships;
}

async function readSharedStrings(scan: ScanPart, path: string): Promise<string[]> {
  const strings: string[] = [];
  let string = "";
  // Text inside an `rPh` element is skipped, because it is a pronunciation hint and not a part of the cell's text.
  let isPhoneticHint = false;
  await scan(path, {
    open(tag) {
      if (tag === "si") string = "";
      if (tag === "rPh") isPhoneticHint = true;
    },
    close(tag, text) {
      if (tag === "rPh") isPhoneticHint = false;
      if (tag === "t" && !isPhoneticHint) string += text;
      if (tag === "si") strings.push(string);
    },
  });
  return strings;
}

async function readNumberFormats(scan: ScanPart, path: string): Promise<string[]> {
  const customFormats = new Map<string | undefined, string | undefined>();
  const numberFormats: string[] = [];
  let isInCellStyles = false;
  await scan(path, {
    open(tag, { numFmtId = "0", formatCode }) {
      if (tag === "numFmt") customFormats.set(numFmtId, formatCode);
      if (tag === "cellXfs") isInCellStyles = true;
      if (tag === "xf" && isInCellStyles)
        numberFormats.push(
          customFormats.get(numFmtId) || getFormatFromId(Number(numFmtId)) || "General",
        );
    },
    close(tag) {
      if (tag === "cellXfs") isInCellStyles = false;
    },
  });
  return numberFormats;
}

/** Parses a cell address. For example, `B3` has the column index 1 and the line number 3. */
function parseCellAddress(reference: string): { columnIndex: number; line: number } {
  const [, letters, line] = /^([A-Z]{1,3})(\d{1,7})$/.exec(reference) ?? [];
  if (!letters) throw new Error("A cell has no valid address.");
  return { columnIndex: toColumnIndex(letters), line: Number(line) };
}

async function readLines(workbook: Workbook, path: string): Promise<Line[]> {
  const lines = new Map<number, Line>();
  const merges: string[] = [];
  let [line, columnIndex] = [0, -1];
  let rawCell: RawCell = { type: "n", numberFormat: "General" };
  const sheetExists = await workbook.scan(path, {
    open(tag, { r, t = "n", s = "0", ref }) {
      if (tag === "row")
        [line, columnIndex] = [r ? parseCellAddress(`A${r}`).line : line + 1, -1];
      if (tag === "f") rawCell.isFormula = true;
      if (tag === "mergeCell" && ref) merges.push(ref);
      if (tag !== "c") return;
      columnIndex = r ? parseCellAddress(r).columnIndex : columnIndex + 1;
      rawCell = { type: t, numberFormat: workbook.numberFormats[Number(s)] ?? "General" };
    },
    close(tag, text) {
      if (tag === "t") rawCell.inlineText = (rawCell.inlineText ?? "") + text;
      if (tag === "v" && text !== "")
        rawCell.value = rawCell.type === "s" ? getSharedString(workbook, text) : text;
      const cell = tag === "c" && convertCell(rawCell, workbook.is1904);
      if (!cell) return;
      const row = lines.get(line) ?? { line, cells: [] };
      workbook.countCells(Math.max(1, columnIndex + 1 - row.cells.length));
      row.cells[columnIndex] = cell;
      lines.set(line, row);
    },
  });
  if (!sheetExists) throw new Error("A sheet is missing.");
  for (const range of merges) fillDown(workbook, lines, range);
  return [...lines.values()];
}

function getSharedString({ strings }: Workbook, index: string): string {
  const text = strings[Number(index)];
  if (text === undefined) throw new Error("A shared text is missing.");
  return text;
}

/**
 * Copies the value of a merged cell into the rows below it that the cell spans. For example, a flat's name that is
 * merged across the rows of its three residents then applies to each of them.
 */
function fillDown(
  workbook: Workbook,
  lines: ReadonlyMap<number, Line>,
  range: string,
): void {
  const [from = "", to = from] = range.split(":");
  const [{ columnIndex, line: firstLine }, { line: lastLine }] = [
    parseCellAddress(from),
    parseCellAddress(to),
  ];
  const cell = lines.get(firstLine)?.cells[columnIndex];
  if (!cell) return;
  for (let line = firstLine + 1; line <= lastLine; line++) {
    const cells = lines.get(line)?.cells;
    workbook.countCells(Math.max(1, cells ? columnIndex + 1 - cells.length : 0));
    if (cells) cells[columnIndex] ??= { ...cell, merged: true };
  }
}
