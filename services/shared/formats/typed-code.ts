/**
 * Normalises codes that people copy by hand from paper or a screen. The codes consist of Latin capital letters and
 * digits, but may be typed on any keyboard.
 */
import { toAsciiDigits } from "#shared/text/fold";

/** Maps Cyrillic letters to the Latin letters that look the same in print. */
const LATIN_LOOKALIKES: Readonly<Record<string, string>> = {
  А: "A",
  В: "B",
  Е: "E",
  І: "I",
  К: "K",
  М: "M",
  Н: "H",
  О: "O",
  Р: "P",
  С: "C",
  Т: "T",
  У: "Y",
  Х: "X",
};

/**
 * Converts a typed code to capital letters, replaces Cyrillic lookalikes, and removes everything but letters and
 * digits. For example, ` аbсd–2345 ` becomes `ABCD2345`.
 */
export const normalizeTypedCode = (text: string): string =>
  toAsciiDigits(text)
    .normalize("NFKC")
    .toUpperCase()
    .replace(/[А-ЯІ]/g, (letter) => LATIN_LOOKALIKES[letter] ?? letter)
    .replace(/[^\p{L}\p{N}]/gu, "");
