/** Detects a statement file's format (CAMT.053 or MT940) and parses it. Pure. */
import { parseCamt } from "./camt.ts";
import type { Statement } from "./credit.ts";
import { StatementInvalidError } from "./errors.ts";
import { parseMt940 } from "./mt940.ts";

export type Form = "camt" | "mt940";

/** @throws StatementInvalidError */
export function readStatements(bytes: Buffer): { form: Form; statements: Statement[] } {
  const isMt940 = /^(?:\xEF\xBB\xBF)?:20:/m.test(bytes.toString("latin1", 0, 1_000));
  return isMt940
    ? { form: "mt940", statements: parseMt940(decodeText(bytes)) }
    : { form: "camt", statements: parseCamt(decodeXml(bytes)) };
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
function decodeXml(bytes: Buffer): string {
  const [, encoding = "utf-8"] =
    /^\s*<\?xml[^>]*\sencoding=["']([\w.-]+)["']/.exec(
      bytes.toString("latin1", 0, 200),
    ) ?? [];
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    throw new StatementInvalidError(
      1,
      `this is no text in ${encoding}. Send the file itself, not packed.`,
    );
  }
}
