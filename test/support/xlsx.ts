/** Builds small XLSX workbooks, with the same parts and names that Excel writes. */
import { crc32, deflateRawSync } from "node:zlib";

/**
 * Builds a ZIP archive of the parts.
 * @param claimed a false uncompressed size to declare for every part
 */
export function zip(parts: Readonly<Record<string, string>>, claimed?: number): Buffer {
  const words = (...values: number[]) => Buffer.from(Uint16Array.from(values).buffer);
  const longs = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer);
  const [files, directory]: [Buffer[], Buffer[]] = [[], []];
  for (const [path, text] of Object.entries(parts)) {
    const [name, content] = [Buffer.from(path), Buffer.from(text)];
    const packed = deflateRawSync(content);
    const head = [
      words(20, 0, 8, 0, 33),
      longs(crc32(content), packed.length, claimed ?? content.length),
      words(name.length, 0),
    ];
    const offset = Buffer.concat(files).length;
    directory.push(
      longs(0x02014b50),
      words(20),
      ...head,
      words(0, 0, 0),
      longs(0, offset),
      name,
    );
    files.push(longs(0x04034b50), ...head, name, packed);
  }
  const [start, listed] = [Buffer.concat(files), Buffer.concat(directory)];
  const count = Object.keys(parts).length;
  const end = [
    longs(0x06054b50),
    words(0, 0, count, count),
    longs(listed.length, start.length),
    words(0),
  ];
  return Buffer.concat([start, listed, ...end]);
}

/**
 * A cell: a string, a number, a number with its format, raw XML that continues the cell's opening tag, or null for an
 * empty cell.
 */
type CellValue = string | number | [number, string] | { xml: string } | null;

export interface SheetSpec {
  name?: string;
  hidden?: true;
  rows: CellValue[][];
  merges?: string[];
}

export function workbookParts(
  sheets: readonly SheetSpec[],
  is1904 = false,
): Record<string, string> {
  const [strings, patterns]: [string[], string[]] = [[], []];
  const toCellXml = (cell: CellValue): string => {
    if (cell === null) return ">";
    if (typeof cell === "string") return ` t="s"><v>${strings.push(cell) - 1}</v>`;
    if (typeof cell === "number") return `><v>${cell}</v>`;
    return "xml" in cell ? cell.xml : ` s="${patterns.push(cell[1])}"><v>${cell[0]}</v>`;
  };
  const joinXml = <T>(items: readonly T[], xml: (item: T, n: number) => string): string =>
    items.map((item, index) => xml(item, index + 1)).join("");
  const toSheetXml = ({ rows, merges = [] }: SheetSpec): string =>
    `<worksheet><sheetData>${joinXml(rows, (row, r) => `<row r="${r}">${joinXml(row, (cell, c) => `<c r="${String.fromCharCode(64 + c)}${r}"${toCellXml(cell)}</c>`)}</row>`)}</sheetData><mergeCells>${joinXml(merges, (ref) => `<mergeCell ref="${ref}"/>`)}</mergeCells></worksheet>`;
  const link = (id: string, type: string, target: string): string =>
    `<Relationship Id="${id}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${type}" Target="${target}"/>`;
  return {
    ...Object.fromEntries(
      sheets.map((sheet, index) => [
        `xl/worksheets/sheet${index + 1}.xml`,
        toSheetXml(sheet),
      ]),
    ),
    "_rels/.rels": `<Relationships>${link("rId1", "officeDocument", "xl/workbook.xml")}</Relationships>`,
    "xl/_rels/workbook.xml.rels": `<Relationships>${joinXml(sheets, (_, n) => link(`rId${n}`, "worksheet", `worksheets/sheet${n}.xml`))}${link("a", "styles", "styles.xml")}${link("b", "sharedStrings", "/xl/sharedStrings.xml")}</Relationships>`,
    "xl/workbook.xml": `<workbook><workbookPr date1904="${is1904}"/><sheets>${joinXml(sheets, ({ name, hidden }, n) => `<sheet name="${name ?? `Sheet${n}`}" state="${hidden ? "hidden" : "visible"}" r:id="rId${n}"/>`)}</sheets></workbook>`,
    "xl/sharedStrings.xml": `<sst>${joinXml(strings, (text) => `<si><t>${text}</t></si>`)}</sst>`,
    "xl/styles.xml": `<styleSheet><numFmts>${joinXml(patterns, (code, n) => `<numFmt numFmtId="${163 + n}" formatCode="${code}"/>`)}</numFmts><cellXfs><xf numFmtId="0"/>${joinXml(patterns, (_, n) => `<xf numFmtId="${163 + n}"/>`)}</cellXfs></styleSheet>`,
  };
}

export const workbook = (...sheets: SheetSpec[]): Buffer => zip(workbookParts(sheets));
