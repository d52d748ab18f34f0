/** Detects the format of a statement file, or of the files in a ZIP archive, and parses it. */
import { filesIn, isArchive, isWorkbook } from "./archive.ts";
import { CAMT_MESSAGE, parseCamt } from "./camt.ts";
import type { Statement } from "./credit.ts";
import { failIn } from "./errors.ts";
import { parseMt940 } from "./mt940.ts";
import { type ExportRead, type ExportSetting, readExport } from "./table/read-export.ts";

/** `csv`: a bank's export as a table, also in a workbook. */
export type Form = "camt" | "mt940" | "csv";

export interface Read {
  form: Form;
  statements: Statement[];
  /** The names of an archive's files that are no statements. */
  otherFiles: string[];
  table?: ExportRead;
}

const FORMATS = "Ask the bank for CAMT or MT940, or send a CSV file unpacked.";
/** Bytes. An envelope or a comment may come first. */
const HEAD = 4_000;

const headOf = (bytes: Buffer): string => bytes.toString("latin1", 0, HEAD);

function formOf(bytes: Buffer): Form | undefined {
  const head = headOf(bytes);
  if (/^(?:\xEF\xBB\xBF)?\s*</.test(head)) return "camt";
  return /^(?:\xEF\xBB\xBF)?:(?:20|25|60F|61):/m.test(head) ? "mt940" : undefined;
}

const parse = (form: Form, bytes: Buffer, file?: string): Statement[] =>
  form === "mt940"
    ? parseMt940(decodeText(bytes), file)
    : parseCamt(decodeXml(bytes, file), file);

/** @throws StatementInvalidError, StatementTooLargeError */
export async function readStatements(
  bytes: Buffer,
  setting: ExportSetting = { own: "", now: new Date() },
): Promise<Read> {
  if (isArchive(bytes) && !(await isWorkbook(bytes))) return readArchive(bytes);
  const form = isArchive(bytes) ? undefined : formOf(bytes);
  if (form) return { form, statements: parse(form, bytes), otherFiles: [] };
  return { form: "csv", otherFiles: [], ...(await readExport(bytes, setting)) };
}

async function readArchive(archive: Buffer): Promise<Read> {
  const statements: Statement[] = [];
  const otherFiles: string[] = [];
  let first: Form | undefined;
  for (const { name, bytes } of await filesIn(archive)) {
    const form = formOf(bytes);
    if (!form || (form === "camt" && !CAMT_MESSAGE.test(headOf(bytes)))) {
      otherFiles.push(name);
      continue;
    }
    first ??= form;
    if (form !== first)
      failIn(
        name,
        1,
        "The archive has both CAMT and MT940, and a payment in both would be booked twice. Send one form.",
      );
    for (const statement of parse(form, bytes, name)) statements.push(statement);
  }
  const form =
    first ?? failIn(undefined, 1, `The archive has no statement in it. ${FORMATS}`);
  return { form, statements, otherFiles };
}

/** Banks use UTF-8 or Windows-1252 without declaring which. */
function decodeText(bytes: Buffer): string {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** Decodes with the declared encoding, or UTF-8 by default. */
function decodeXml(bytes: Buffer, file: string | undefined): string {
  const [, encoding = "utf-8"] =
    /^\s*<\?xml[^>]*\sencoding=["']([\w.-]+)["']/.exec(
      bytes.toString("latin1", 0, 200),
    ) ?? [];
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return failIn(file, 1, `This is no text in ${encoding}.`);
  }
}
