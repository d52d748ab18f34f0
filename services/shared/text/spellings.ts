/** Patterns that find a name however its accents and umlauts are typed. They mean the same to MongoDB and to JavaScript. */
import { lazy } from "../flow/lazy.ts";
import { fold } from "./fold.ts";

/** Latin, Greek and Cyrillic letters, and apostrophes. */
const RANGES = [
  [0xb4, 0x24f],
  [0x2b9, 0x2bd],
  [0x386, 0x4ff],
  [0x1e00, 0x1eff],
  [0x2018, 0x201b],
] as const;
const MAX_WORDS = 6;

/** By folded text, the characters that are folded to it. */
const variants = lazy(() =>
  Map.groupBy(
    RANGES.flatMap(([first, last]) =>
      Array.from({ length: last - first + 1 }, (_, at) =>
        String.fromCodePoint(first + at),
      ),
    ),
    fold,
  ),
);

const listVariants = (folded: string): string => variants().get(folded)?.join("") ?? "";

function matchLetter(letter: string): string {
  if (letter === "ss") return `(?:${matchLetter("s").repeat(2)}|[ßẞ])`;
  const [first = ""] = letter;
  const all = `[${first.replace(/[\\\]^[-]/, "\\$&")}${listVariants(first)}${listVariants(`${first}e`)}]`;
  return "aou".includes(first) ? `${all}e?` : all;
}

/** One pattern for each word, for the option `i`: "Doerfler", "Dorfler" and "Dörfler" find each other. */
export const matchSpellings = (text: string): string[] =>
  fold(text)
    .split(/[\s,]+/)
    .filter((word) => word !== "")
    .slice(0, MAX_WORDS)
    .map((word) => (word.match(/ss|[aou]e|./gu) ?? []).map(matchLetter).join(""));

/** The digits that a stored number has, with or without its country. undefined: the text is no phone number. */
export function parsePhoneDigits(text: string): string | undefined {
  if (!/^[\d\s()+/.-]+$/.test(text)) return undefined;
  const digits = text.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, "");
  return digits.length >= 5 ? digits : undefined;
}

/** A filter for documents that have every word in one of the fields, or the number in `phoneField`. */
export function filterByName(
  text: string,
  fields: readonly string[],
  phoneField?: string,
): object {
  const digits = phoneField && parsePhoneDigits(text);
  if (digits) return { [phoneField]: { $regex: digits } };
  const $and = matchSpellings(text).map(($regex) => ({
    $or: fields.map((field) => ({ [field]: { $regex, $options: "i" } })),
  }));
  return $and.length > 0 ? { $and } : { _id: null };
}
