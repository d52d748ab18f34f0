/** Compares names as banks and other programs write them. Pure. */
import { fold } from "#shared/text/fold";

const FILLERS = new Set(
  "and und the von van der den herr frau mrs prof familie family eheleute gmbh gbr ltd llc тов фоп".split(
    " ",
  ),
);

/** The words that tell people apart: no initials, titles or legal forms. Banks write ü as UE. */
export const splitName = (text: string): string[] => [
  ...new Set(
    fold(text)
      .replace(/([aou])e/g, "$1")
      .split(/[^\p{L}\p{M}]/u)
      .filter((word) => (word.length > 2 || word > "\u2e80") && !FILLERS.has(word)),
  ),
];

/** One name has all the words of the other, in any order. */
export function isSameName(a: string, b: string): boolean {
  const [short = [], long = []] = [a, b]
    .map(splitName)
    .sort((x, y) => x.length - y.length);
  return short.length > 0
    ? short.every((word) => long.includes(word))
    : fold(a) === fold(b);
}
