/** Decodes text files in the encodings that spreadsheet programs and editors use. */

import { isUtf8 } from "node:buffer";
import { createFinding } from "./findings.ts";
import { createOptionError } from "./grid.ts";

export interface DecodedText {
  text: string;
  encoding: string;
}

/**
 * The code pages in which Windows saves CSV files, each with the countries that use it. Other countries get
 * Windows-1252, or Windows-1251 for Cyrillic text.
 */
const CODE_PAGES: Readonly<Record<string, string>> = {
  "windows-1250": "AL BA CZ HR HU PL RO SI SK",
  "windows-1253": "CY GR",
  "windows-1254": "TR",
  "windows-1257": "EE LT LV",
};

/**
 * Matches the garbage that appears if a file in another encoding is decoded as Windows-1252. It detects umlauts from
 * DOS and old Macs, Polish letters, and fragments of UTF-8.
 */
const GARBLED = /[\u0080-\u009fŸ]|[a-zA-Z][„”³¹§][a-z]|[a-z]Š|Ã[\u00a0-\u00bf]/;

/**
 * Decodes a text file. A Unicode encoding is detected from the bytes, and otherwise the declared encoding or a guessed
 * Windows code page is used.
 * @throws InvalidInputError if the file can't be decoded, or the guess gives garbled text
 */
export function decode(
  bytes: Buffer,
  declaredEncoding: string | undefined,
  country: string | undefined,
): DecodedText {
  const knownEncoding = detectUnicodeEncoding(bytes) ?? declaredEncoding;
  const decoded = decodeAs(bytes, knownEncoding ?? guessCodePage(bytes, country));
  if (!knownEncoding && decoded.encoding === "windows-1252" && GARBLED.test(decoded.text))
    throw createOptionError(
      "encoding",
      createFinding(
        "ENCODING_UNKNOWN",
        'is required, because the file is neither in Unicode nor in Windows-1252; or save it as .xlsx or "CSV UTF-8"',
      ),
    );
  return decoded;
}

function decodeAs(bytes: Buffer, label: string): DecodedText {
  try {
    const decoder = new TextDecoder(label, { fatal: true });
    return { text: decoder.decode(bytes), encoding: decoder.encoding };
  } catch {
    throw createOptionError(
      "encoding",
      createFinding(
        "ENCODING_UNKNOWN",
        `must be the encoding of the file, such as windows-1252; it can't be read as ${label}`,
      ),
    );
  }
}

function detectUnicodeEncoding(bytes: Buffer): string | undefined {
  const byteOrderMark = bytes.toString("hex", 0, 2);
  if (byteOrderMark === "fffe") return "utf-16le";
  if (byteOrderMark === "feff") return "utf-16be";
  // Without a byte order mark, UTF-16 is recognised by the zero bytes of ASCII characters. Their position shows the
  // byte order.
  const zeroByteIndex = bytes.indexOf(0);
  if (zeroByteIndex >= 0) return zeroByteIndex % 2 === 1 ? "utf-16le" : "utf-16be";
  return isUtf8(bytes) || byteOrderMark === "efbb" ? "utf-8" : undefined;
}

/**
 * Guesses the Windows code page of a file, from the country or else from the bytes. Runs of three or more non-ASCII
 * bytes suggest Cyrillic words, because accented Latin letters usually stand between ASCII letters.
 */
function guessCodePage(bytes: Buffer, country = "??"): string {
  const [countryCodePage] =
    Object.entries(CODE_PAGES).find(([, countries]) => countries.includes(country)) ?? [];
  if (countryCodePage) return countryCodePage;
  const runs = bytes.toString("latin1").match(/[\u00a1-\u00ff]+/g) ?? [];
  const wordCount = runs.filter((run) => run.length >= 3).length;
  return wordCount * 4 > runs.length ? "windows-1251" : "windows-1252";
}
