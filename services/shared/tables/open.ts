/** Opens a file of any supported kind, and finds the table in it. */

import { excerpt } from "#backbone/basics";
import { TooMuchWorkError } from "../workers/errors.ts";
import { type Csv, countLines, readingsOf } from "./csv.ts";
import { decode } from "./encoding.ts";
import { MalformedBodyError } from "./errors.ts";
import { finding, toLeftOut } from "./findings.ts";
import { filledOf, type Line, optionFault } from "./grid.ts";
import type { Header, HeaderFinder } from "./header.ts";
import { TABLE_LIMITS } from "./limits.ts";
import type { LeftOut, TableOptions } from "./schemas.ts";

export interface Opened {
  format: "csv" | "xlsx";
  encoding: string | null;
  sheet: string | null;
  delimiter?: string;
  header: Header;
  /** With the header, and what stands above it. */
  lines: Line[];
  leftOut: LeftOut[];
}

const ZIP = "504b0304";
const REFUSED: Readonly<Record<string, string>> = {
  d0cf11e0: "an old workbook (.xls), or protected by a password",
  "25504446": "a PDF",
};

/** @throws InvalidInputError, MalformedBodyError, TooMuchWorkError */
export async function openTable(
  file: string | Buffer,
  finder: HeaderFinder,
  { encoding, country, sheet }: TableOptions,
  maxLines: number,
): Promise<Opened> {
  const checkLength = (lines: number): void => {
    if (lines > maxLines)
      throw new TooMuchWorkError(`${maxLines.toLocaleString("en")} lines`);
  };
  const bytes = Buffer.from(file);
  const magic = bytes.toString("hex", 0, 4);
  if (magic === ZIP) {
    const opened = await openWorkbook(bytes, finder, sheet);
    checkLength(opened.lines.length);
    return opened;
  }
  if (REFUSED[magic])
    throw new MalformedBodyError(
      `The file is ${REFUSED[magic]}. Save the table as .xlsx or "CSV UTF-8" and send it again.`,
    );
  const decoded = decode(bytes, encoding, country);
  checkLength(countLines(decoded.text));
  const { csv, header } = readingsOf(decoded.text)
    .map((one): { csv: Csv; header: Header } => ({
      csv: one,
      header: finder.find(one.head),
    }))
    .reduce((best, next) => (meritOf(next) > meritOf(best) ? next : best));
  const { delimiter } = csv;
  return {
    format: "csv",
    encoding: decoded.encoding,
    sheet: null,
    delimiter,
    header,
    lines: csv.lines(),
    leftOut: [],
  };
}

/** The right delimiter yields the most known headings, and then the most cells. */
function meritOf({ csv, header }: { csv: Csv; header: Header }): number {
  const cells = filledOf(header).length || (csv.head[0]?.cells.length ?? 0);
  return header.places.size + cells / (cells + 1);
}

async function openWorkbook(
  bytes: Buffer,
  finder: HeaderFinder,
  wanted: string | undefined,
): Promise<Opened> {
  // Its libraries are loaded only for workbooks.
  const { sheetsOf } = await import("./xlsx.ts");
  const sheets = (await sheetsOf(bytes)).map((one) => ({
    ...one,
    header: finder.find(one.lines),
  }));
  const shown = sheets.filter(({ isHidden, lines }) => !isHidden && lines.length > 0);
  const fitting = shown.filter(({ header }) => finder.missingIn(header).length === 0);
  const [sheet, other] =
    wanted !== undefined
      ? sheets.filter(({ name }) => name.trim() === wanted)
      : fitting.length > 0
        ? fitting
        : [shown[0] ?? sheets[0]];
  if (!sheet || other) {
    const names = (other ? fitting : sheets).map(({ name }) => name);
    throw optionFault(
      "sheet",
      finding(
        "SHEET_AMBIGUOUS",
        `must name the sheet to import: ${excerpt(names.join(", "), 500)}`,
        {
          sheets: names.slice(0, TABLE_LIMITS.maxTold).map((name) => excerpt(name, 100)),
        },
      ),
    );
  }
  const leftOut = sheets
    .filter((one) => one !== sheet && one.lines.length > 0)
    .map(({ name, isHidden }) =>
      toLeftOut(
        `sheet ${excerpt(name, 40)}`,
        isHidden
          ? finding("SHEET_HIDDEN", "is hidden")
          : finding("SHEET_NOT_READ", "is not the sheet that was read"),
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
