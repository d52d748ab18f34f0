/**
 * Detects a file's type from its content. It runs in a worker thread, because it unpacks the entries of archives to
 * identify their format.
 */
import { type FileTypeResult, fileTypeFromBuffer } from "file-type";

/** PDF readers look for the header and for the end marker within this many bytes of the file's start and end. */
const PDF_MARGIN_BYTES = 1024;

export async function detectType(content: Buffer): Promise<FileTypeResult | undefined> {
  const type = await fileTypeFromBuffer(content);
  if (type) return type;
  const isPdf =
    /%PDF-\d\.\d/.test(content.toString("latin1", 0, PDF_MARGIN_BYTES)) &&
    /startxref\s+\d+\s+%%EOF/.test(
      content.subarray(-PDF_MARGIN_BYTES).toString("latin1"),
    );
  return isPdf ? { mime: "application/pdf", ext: "pdf" } : undefined;
}
