/** Detects the format of a statement file, or of the files in a ZIP archive, and parses it. */
import type { AppError } from "#backbone/basics";
import { decode } from "#shared/tables/encoding";
import { isArchive, isWorkbook, unpackFiles } from "./archive.ts";
import { CAMT_MESSAGE, parseCamt } from "./camt.ts";
import { throwInvalidFile } from "./errors.ts";
import { parseMt940 } from "./mt940.ts";
import type { Statement } from "./parsed-statement.ts";
import {
  type ExportSettings,
  readExport,
  type TableImportInfo,
} from "./table/read-export.ts";

/**
 * The format of a bank file. `csv` stands for any table that is exported from online banking, including an .xlsx
 * workbook.
 */
export type FileFormat = "camt" | "mt940" | "csv";

export interface ParsedFile {
  form: FileFormat;
  statements: Statement[];
  /** The names of the files in an archive that were skipped because they are not statements. */
  otherFiles: string[];
  table?: TableImportInfo;
}

const FORMAT_ADVICE = "Ask the bank for CAMT or MT940, or send a CSV file unpacked.";
/**
 * The number of bytes at the start of a file that are examined to detect its format. It is large because a SWIFT
 * envelope or an XML comment may come before the statement.
 */
const HEAD_BYTES = 4_000;

const readHead = (bytes: Buffer): string => bytes.toString("latin1", 0, HEAD_BYTES);

function detectFormat(bytes: Buffer): FileFormat | undefined {
  const head = readHead(bytes);
  if (/^(?:\xEF\xBB\xBF)?\s*</.test(head)) return "camt";
  return /^(?:\xEF\xBB\xBF)?:(?:20|25|60F|61):/m.test(head) ? "mt940" : undefined;
}

const parseStatements = (
  form: FileFormat,
  bytes: Buffer,
  encoding: string | undefined,
  file?: string,
): Statement[] =>
  form === "mt940"
    ? parseMt940(decodeMt940(bytes, encoding, file), file)
    : parseCamt(decodeXml(bytes, file), file);

/**
 * Detects the format of a bank file or ZIP archive, and parses its statements. A file that is neither CAMT nor MT940 is
 * read as a table.
 * @throws StatementInvalidError, StatementTooLargeError
 */
export async function readStatements(
  bytes: Buffer,
  settings: ExportSettings = { own: "", now: new Date() },
): Promise<ParsedFile> {
  const { encoding } = settings.options ?? {};
  if (isArchive(bytes) && !(await isWorkbook(bytes))) return readArchive(bytes, encoding);
  const form = isArchive(bytes) ? undefined : detectFormat(bytes);
  if (form)
    return { form, statements: parseStatements(form, bytes, encoding), otherFiles: [] };
  return { form: "csv", otherFiles: [], ...(await readExport(bytes, settings)) };
}

async function readArchive(
  archive: Buffer,
  encoding: string | undefined,
): Promise<ParsedFile> {
  const statements: Statement[] = [];
  const otherFiles: string[] = [];
  let firstFormat: FileFormat | undefined;
  for (const { name, bytes } of await unpackFiles(archive)) {
    const form = detectFormat(bytes);
    if (!form || (form === "camt" && !CAMT_MESSAGE.test(readHead(bytes)))) {
      otherFiles.push(name);
      continue;
    }
    firstFormat ??= form;
    if (form !== firstFormat)
      throwInvalidFile(
        name,
        1,
        "The archive has both CAMT and MT940, and a payment in both would be booked twice. Send one form.",
      );
    for (const statement of parseStatements(form, bytes, encoding, name))
      statements.push(statement);
  }
  const form =
    firstFormat ??
    throwInvalidFile(
      undefined,
      1,
      `The archive has no statement in it. ${FORMAT_ADVICE}`,
    );
  return { form, statements, otherFiles };
}

function decodeMt940(bytes: Buffer, encoding?: string, file?: string): string {
  try {
    return decode(bytes, encoding).text;
  } catch (error) {
    return throwInvalidFile(file, 1, (error as AppError).message, "ENCODING_UNKNOWN");
  }
}

/** Decodes XML with the encoding that it declares, or as UTF-8 if it declares none. */
function decodeXml(bytes: Buffer, file: string | undefined): string {
  const [, encoding = "utf-8"] =
    /^\s*<\?xml[^>]*\sencoding=["']([\w.-]+)["']/.exec(
      bytes.toString("latin1", 0, 200),
    ) ?? [];
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return throwInvalidFile(
      file,
      1,
      `This is no text in ${encoding}. Download the file from the bank again, and send it unchanged.`,
    );
  }
}
