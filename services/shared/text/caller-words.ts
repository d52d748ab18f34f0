/** Reads a name, a street and a flat as somebody says them on the phone. */
import { fold } from "./fold.ts";

/** Titles and the words around a name or a flat's number, which the lists do not have. Folded. */
const FILLERS = new Set(
  fold(`mr mrs ms miss dr doctor prof professor family the and from in at of flat apartment apt unit no number street st road rd
    herr herrn frau doktor familie fam eheleute und aus der dem im wohnung whg we nr nummer straße str
    пан пані родина з із квартира квартири кв будинок буд вулиця вулиці вул №`).split(
    /\s+/,
  ),
);
const STREET = /(?<=\p{L}{3})-?(?:strasse|str)$/u;
const INITIAL = /^\p{L}\.$/u;
const MAX_WORDS = 6;

/** "Frau Dr. Weber, Lindenstr. 12" gives `weber`, `linden` and `12`. A text with nothing but such fillers keeps them. */
export function parseCallerWords(text: string): string[] {
  const all = fold(text)
    .split(/[\s,]+/)
    .filter((word) => word !== "");
  const telling = all
    .filter((word) => !INITIAL.test(word))
    .map((word) => word.replace(/^#|\.$/g, "").replace(STREET, ""))
    .filter((word) => word !== "" && !FILLERS.has(word));
  return (telling.length > 0 ? telling : all).slice(0, MAX_WORDS);
}
