/** Detects the format of a file that should be UTF-8 text, but is not. */
import { isUtf8 } from "node:buffer";

const ZIP_SIGNATURE = Buffer.from("504b0304", "hex");
const OLE_SIGNATURE = Buffer.from("d0cf11e0", "hex");
const UTF16_BOMS = [Buffer.from("fffe", "hex"), Buffer.from("feff", "hex")];
const startsWith = (content: Buffer, prefix: Buffer): boolean =>
  content.subarray(0, prefix.length).equals(prefix);

/**
 * Describes the content's format for an error message, such as "in UTF-16". Returns undefined if the content is UTF-8
 * text.
 */
export function describeNonUtf8(content: Buffer): string | undefined {
  if (startsWith(content, ZIP_SIGNATURE) || startsWith(content, OLE_SIGNATURE))
    return "a spreadsheet (.xlsx or .xls), not CSV";
  // A zero byte also indicates UTF-16 without a byte order mark, because every second byte of Latin text is zero in
  // UTF-16.
  if (UTF16_BOMS.some((bom) => startsWith(content, bom)) || content.includes(0))
    return "in UTF-16";
  return isUtf8(content) ? undefined : "not in UTF-8, but perhaps in Windows-1252";
}
