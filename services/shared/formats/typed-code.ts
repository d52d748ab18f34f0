/** Codes that people type from paper or a screen: capital letters and digits, with any keyboard. */
import { latinDigits } from "#shared/text/fold";

/** Cyrillic letters that look like Latin ones in print. */
const LOOKS_LIKE: Readonly<Record<string, string>> = {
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

/** Removes spaces, dashes and invisible characters: ` аbсd–2345 ` -> `ABCD2345` */
export const typedCode = (text: string): string =>
  latinDigits(text)
    .normalize("NFKC")
    .toUpperCase()
    .replace(/[А-ЯІ]/g, (letter) => LOOKS_LIKE[letter] ?? letter)
    .replace(/[^\p{L}\p{N}]/gu, "");
