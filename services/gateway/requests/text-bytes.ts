/** Detects the format of a file that should be UTF-8 text, but is not. */
import { isUtf8 } from "node:buffer";

const ZIP = Buffer.from("504b0304", "hex");
const OLE = Buffer.from("d0cf11e0", "hex");
const UTF16 = [Buffer.from("fffe", "hex"), Buffer.from("feff", "hex")];
const startsWith = (content: Buffer, head: Buffer): boolean =>
  content.subarray(0, head.length).equals(head);

/** @returns undefined for UTF-8 and ASCII text */
export function otherThanText(content: Buffer): string | undefined {
  if (startsWith(content, ZIP) || startsWith(content, OLE))
    return "a spreadsheet (.xlsx or .xls), not CSV";
  // In UTF-16, every other byte of Latin text is zero, with or without a byte order mark.
  if (UTF16.some((mark) => startsWith(content, mark)) || content.includes(0))
    return "in UTF-16";
  return isUtf8(content) ? undefined : "not in UTF-8, but perhaps in Windows-1252";
}
