/** Decodes uploaded text files. The encoding is never guessed, because a wrong guess garbles names silently. */

import { isAscii, isUtf8 } from "node:buffer";
import type { AppError } from "#backbone/basics";
import { createFinding } from "./findings.ts";
import { createOptionError } from "./grid.ts";

export const createEncodingError = (problem: string): AppError =>
  createOptionError("encoding", createFinding("ENCODING_UNKNOWN", problem));

/**
 * Returns the file's text, and the standard name of its encoding.
 * @throws InvalidInputError if the file is not in this encoding
 */
export function decode(
  bytes: Buffer,
  label = "utf-8",
): { text: string; encoding: string } {
  let text: string;
  let encoding: string;
  try {
    const decoder = new TextDecoder(label, { fatal: true });
    [text, encoding] = [decoder.decode(bytes), decoder.encoding];
  } catch {
    throw createEncodingError(
      `must name the encoding of the file, such as windows-1252 or utf-16, because the file can't be read as ${label}`,
    );
  }
  // A code page accepts any bytes, and would turn the "ü" of a UTF-8 file into "Ã¼".
  if (encoding !== "utf-8" && !isAscii(bytes) && isUtf8(bytes))
    throw createEncodingError(
      `must be left out, because the file is in UTF-8 and not in ${label}`,
    );
  return { text, encoding };
}
