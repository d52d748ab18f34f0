/**
 * Extracts search words from the name, street and flat number that a resident gives on the phone, as a member of staff
 * has typed them.
 */
import { fold } from "./fold.ts";

/**
 * Titles and other words around a name or a flat's number, such as "Mrs" or "flat". They are dropped from a search,
 * because the stored names don't contain them.
 */
const FILLER_WORDS = new Set(
  fold(`mr mrs ms miss dr doctor prof professor family the and from in at of flat apartment apt unit no number street st road rd
    herr herrn frau doktor familie fam eheleute und aus der dem im wohnung whg we nr nummer straße str
    пан пані родина з із квартира квартири кв будинок буд вулиця вулиці вул №`).split(
    /\s+/,
  ),
);
const STREET_SUFFIX = /(?<=\p{L}{3})-?(?:strasse|str)$/u;
const INITIAL = /^\p{L}\.$/u;
const MAX_WORDS = 6;

/**
 * Returns the words to search for. For example, "Frau Dr. Weber, Lindenstr. 12" gives `weber`, `linden` and `12`. If
 * the text consists only of filler words such as titles, they are kept.
 */
export function parseCallerWords(text: string): string[] {
  const allWords = fold(text)
    .split(/[\s,]+/)
    .filter((word) => word !== "");
  const significantWords = allWords
    .filter((word) => !INITIAL.test(word))
    .map((word) => word.replace(/^#|\.$/g, "").replace(STREET_SUFFIX, ""))
    .filter((word) => word !== "" && !FILLER_WORDS.has(word));
  return (significantWords.length > 0 ? significantWords : allWords).slice(0, MAX_WORDS);
}
