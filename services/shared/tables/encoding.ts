/** Decodes text files as spreadsheet programs and editors save them. */

import { isUtf8 } from "node:buffer";
import { finding } from "./findings.ts";
import { optionFault } from "./grid.ts";

export interface Decoded {
  text: string;
  encoding: string;
}

/** The code page in which Windows saves "CSV", where it is not 1252. */
const CODE_PAGES: Readonly<Record<string, string>> = {
  "windows-1250": "AL BA CZ HR HU PL RO SI SK",
  "windows-1253": "CY GR",
  "windows-1254": "TR",
  "windows-1257": "EE LT LV",
};

/**
 * What Windows-1252 makes of other encodings: the umlauts of DOS and of old Macs, Polish letters, and pieces of UTF-8.
 */
const GARBLED = /[\u0080-\u009fŸ]|[a-zA-Z][„”³¹§][a-z]|[a-z]Š|Ã[\u00a0-\u00bf]/;

/** @param named counts unless the bytes prove a Unicode encoding @throws InvalidInputError */
export function decode(
  bytes: Buffer,
  named: string | undefined,
  country: string | undefined,
): Decoded {
  const known = unicodeOf(bytes) ?? named;
  const decoded = decodeAs(bytes, known ?? codePageOf(bytes, country));
  if (!known && decoded.encoding === "windows-1252" && GARBLED.test(decoded.text))
    throw optionFault(
      "encoding",
      finding(
        "ENCODING_UNKNOWN",
        'is required, because the file is neither in Unicode nor in Windows-1252; or save it as .xlsx or "CSV UTF-8"',
      ),
    );
  return decoded;
}

function decodeAs(bytes: Buffer, label: string): Decoded {
  try {
    const decoder = new TextDecoder(label, { fatal: true });
    return { text: decoder.decode(bytes), encoding: decoder.encoding };
  } catch {
    throw optionFault(
      "encoding",
      finding(
        "ENCODING_UNKNOWN",
        `must be the encoding of the file, such as windows-1252; it can't be read as ${label}`,
      ),
    );
  }
}

function unicodeOf(bytes: Buffer): string | undefined {
  const mark = bytes.toString("hex", 0, 2);
  if (mark === "fffe") return "utf-16le";
  if (mark === "feff") return "utf-16be";
  // Without a mark, the zero bytes of Latin letters and separators tell UTF-16 and its byte order.
  const zero = bytes.indexOf(0);
  if (zero >= 0) return zero % 2 === 1 ? "utf-16le" : "utf-16be";
  return isUtf8(bytes) || mark === "efbb" ? "utf-8" : undefined;
}

/** Cyrillic words consist of high bytes alone, whereas accents stand between ASCII letters. */
function codePageOf(bytes: Buffer, country = "??"): string {
  const [local] =
    Object.entries(CODE_PAGES).find(([, all]) => all.includes(country)) ?? [];
  if (local) return local;
  const runs = bytes.toString("latin1").match(/[\u00a1-\u00ff]+/g) ?? [];
  const words = runs.filter((run) => run.length >= 3).length;
  return words * 4 > runs.length ? "windows-1251" : "windows-1252";
}
