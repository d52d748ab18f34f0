/** Writes small workbooks, with the parts and names that Excel uses. */
import { crc32, deflateRawSync } from "node:zlib";

/** @param claimed a wrong size after unpacking, for every part */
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

/** A text, a number, a number with its format, or the rest of a cell's element. */
type Written = string | number | [number, string] | { xml: string } | null;

export interface WrittenSheet {
  name?: string;
  hidden?: true;
  rows: Written[][];
  merges?: string[];
}

export function workbookParts(
  sheets: readonly WrittenSheet[],
  is1904 = false,
): Record<string, string> {
  const [strings, patterns]: [string[], string[]] = [[], []];
  const inside = (cell: Written): string => {
    if (cell === null) return ">";
    if (typeof cell === "string") return ` t="s"><v>${strings.push(cell) - 1}</v>`;
    if (typeof cell === "number") return `><v>${cell}</v>`;
    return "xml" in cell ? cell.xml : ` s="${patterns.push(cell[1])}"><v>${cell[0]}</v>`;
  };
  const each = <T>(items: readonly T[], xml: (item: T, n: number) => string): string =>
    items.map((item, at) => xml(item, at + 1)).join("");
  const sheetOf = ({ rows, merges = [] }: WrittenSheet): string =>
    `<worksheet><sheetData>${each(rows, (row, r) => `<row r="${r}">${each(row, (cell, c) => `<c r="${String.fromCharCode(64 + c)}${r}"${inside(cell)}</c>`)}</row>`)}</sheetData><mergeCells>${each(merges, (ref) => `<mergeCell ref="${ref}"/>`)}</mergeCells></worksheet>`;
  const link = (id: string, type: string, target: string): string =>
    `<Relationship Id="${id}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${type}" Target="${target}"/>`;
  return {
    ...Object.fromEntries(
      sheets.map((sheet, at) => [`xl/worksheets/sheet${at + 1}.xml`, sheetOf(sheet)]),
    ),
    "_rels/.rels": `<Relationships>${link("rId1", "officeDocument", "xl/workbook.xml")}</Relationships>`,
    "xl/_rels/workbook.xml.rels": `<Relationships>${each(sheets, (_, n) => link(`rId${n}`, "worksheet", `worksheets/sheet${n}.xml`))}${link("a", "styles", "styles.xml")}${link("b", "sharedStrings", "/xl/sharedStrings.xml")}</Relationships>`,
    "xl/workbook.xml": `<workbook><workbookPr date1904="${is1904}"/><sheets>${each(sheets, ({ name, hidden }, n) => `<sheet name="${name ?? `Sheet${n}`}" state="${hidden ? "hidden" : "visible"}" r:id="rId${n}"/>`)}</sheets></workbook>`,
    "xl/sharedStrings.xml": `<sst>${each(strings, (text) => `<si><t>${text}</t></si>`)}</sst>`,
    "xl/styles.xml": `<styleSheet><numFmts>${each(patterns, (code, n) => `<numFmt numFmtId="${163 + n}" formatCode="${code}"/>`)}</numFmts><cellXfs><xf numFmtId="0"/>${each(patterns, (_, n) => `<xf numFmtId="${163 + n}"/>`)}</cellXfs></styleSheet>`,
  };
}

export const workbook = (...sheets: WrittenSheet[]): Buffer => zip(workbookParts(sheets));
