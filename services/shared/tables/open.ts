/** Opens an uploaded CSV or .xlsx file, and finds the table and its header in it. */

import { excerpt } from "#backbone/basics";
import { TooMuchWorkError } from "../workers/errors.ts";
import { type CsvCandidate, countLines, listCsvCandidates } from "./csv.ts";
import { createEncodingError, decode } from "./encoding.ts";
import { MalformedBodyError } from "./errors.ts";
import { createFinding, toLeftOut } from "./findings.ts";
import { createOptionError, type Line, listFilledCells } from "./grid.ts";
import type { Header, HeaderFinder } from "./header.ts";
import { TABLE_LIMITS } from "./limits.ts";
import type { LeftOut, TableOptions } from "./schemas.ts";

export interface OpenedTable {
  format: "csv" | "xlsx";
  encoding: string | null;
  sheet: string | null;
  delimiter?: string;
  header: Header;
  /** All lines of the table, including the header and any lines above it. */
  lines: Line[];
  leftOut: LeftOut[];
}

const ZIP_SIGNATURE = "504b0304";
const UNSUPPORTED_FORMATS: Readonly<Record<string, string>> = {
  d0cf11e0: "an old workbook (.xls), or protected by a password",
  "25504446": "a PDF",
};

/**
 * Opens a CSV or .xlsx file, which it tells apart by the first bytes, and finds the header.
 * @throws InvalidInputError if the encoding, the sheet or the CSV syntax is wrong or ambiguous
 * @throws MalformedBodyError if the file is damaged or has an unsupported format
 * @throws TooMuchWorkError if the file exceeds a limit
 */
export async function openTable(
  file: string | Buffer,
  finder: HeaderFinder,
  { encoding, sheet }: TableOptions,
  maxLines: number,
): Promise<OpenedTable> {
  const checkLength = (lines: number): void => {
    if (lines > maxLines)
      throw new TooMuchWorkError(`${maxLines.toLocaleString("en")} lines`);
  };
  const bytes = Buffer.from(file);
  const signature = bytes.toString("hex", 0, 4);
  if (signature === ZIP_SIGNATURE) {
    const table = await openWorkbook(bytes, finder, sheet);
    checkLength(table.lines.length);
    return table;
  }
  if (UNSUPPORTED_FORMATS[signature])
    throw new MalformedBodyError(
      `The file is ${UNSUPPORTED_FORMATS[signature]}. Save the table as .xlsx or "CSV UTF-8" and send it again.`,
    );
  const decoded = decode(bytes, encoding);
  // UTF-16 can pass for another encoding, and then has a zero next to each letter.
  if (decoded.text.includes("\0"))
    throw createEncodingError(
      `must be utf-16, or the file is damaged: it can't be read as ${decoded.encoding}, because it has zero bytes`,
    );
  checkLength(countLines(decoded.text));
  const { csv, header } = listCsvCandidates(decoded.text)
    .map((candidate): { csv: CsvCandidate; header: Header } => ({
      csv: candidate,
      header: finder.find(candidate.firstLines),
    }))
    .reduce((best, next) => (scoreCandidate(next) > scoreCandidate(best) ? next : best));
  const { delimiter } = csv;
  return {
    format: "csv",
    encoding: decoded.encoding,
    sheet: null,
    delimiter,
    header,
    lines: csv.parseAllLines(),
    leftOut: [],
  };
}

/**
 * Scores a possible CSV delimiter. The best delimiter yields the most recognised headings, and ties are broken by the
 * number of cells.
 */
function scoreCandidate({ csv, header }: { csv: CsvCandidate; header: Header }): number {
  const cells = listFilledCells(header).length || (csv.firstLines[0]?.cells.length ?? 0);
  return header.columnsByField.size + cells / (cells + 1);
}

async function openWorkbook(
  bytes: Buffer,
  finder: HeaderFinder,
  requestedSheet: string | undefined,
): Promise<OpenedTable> {
  // The .xlsx reader is imported on demand, so that its libraries are not loaded for CSV files.
  const { readSheets } = await import("./xlsx.ts");
  const sheets = (await readSheets(bytes)).map((sheet) => ({
    ...sheet,
    header: finder.find(sheet.lines),
  }));
  const visibleSheets = sheets.filter(
    ({ isHidden, lines }) => !isHidden && lines.length > 0,
  );
  const matchingSheets = visibleSheets.filter(
    ({ header }) => finder.listMissingFields(header).length === 0,
  );
  const [sheet, secondSheet] =
    requestedSheet !== undefined
      ? sheets.filter(({ name }) => name.trim() === requestedSheet)
      : matchingSheets.length > 0
        ? matchingSheets
        : [visibleSheets[0] ?? sheets[0]];
  if (!sheet || secondSheet) {
    const names = (secondSheet ? matchingSheets : sheets).map(({ name }) => name);
    throw createOptionError(
      "sheet",
      createFinding(
        "SHEET_AMBIGUOUS",
        `must name the sheet to import: ${excerpt(names.join(", "), 500)}`,
        {
          sheets: names.slice(0, TABLE_LIMITS.maxTold).map((name) => excerpt(name, 100)),
        },
      ),
    );
  }
  const leftOut = sheets
    .filter((otherSheet) => otherSheet !== sheet && otherSheet.lines.length > 0)
    .map(({ name, isHidden }) =>
      toLeftOut(
        `sheet ${excerpt(name, 40)}`,
        isHidden
          ? createFinding("SHEET_HIDDEN", "is hidden")
          : createFinding("SHEET_NOT_READ", "is not the sheet that was read"),
      ),
    );
  const { header, lines, name } = sheet;
  return {
    format: "xlsx",
    encoding: null,
    sheet: excerpt(name, 100),
    header,
    lines,
    leftOut,
  };
}
