/**
 * Recognises the names of people and streets, so that the danger classifier can ignore them. Otherwise names such as
 * "Mr Burns", "Frau Rauch" (smoke) or "вулиця Димитрова" would suggest a fire.
 */
import { normalizeWord, type Word } from "../text/phrase-finder.ts";

/** The word that replaces a name in the analysed text. */
export const NAME_PLACEHOLDER = "_";

const toSet = (list: string): ReadonlySet<string> =>
  new Set(normalizeWord(list).split(" "));
const ABBREVIATIONS = toSet("mr mrs ms dr hr fr вул ул просп пров");
const TITLES = toSet(
  "miss herr herrn frau familie firma пан пані пана пану вулиця вулиці вулицю проспект проспекті",
);
/**
 * After one of these words, a title is an ordinary noun. In "hat meine Frau Rauch gerochen" (my wife smelt smoke),
 * "Frau" means wife, so "Rauch" is not a name.
 */
const DETERMINERS = toSet("die der eine einer meine meiner seine seiner unsere");
const STREETS = toSet("street road lane avenue ave st rd drive ltd straße gmbh");
const STREET_ENDING = /.(?:strasse|gasse|allee)$/;

const isCapitalised = (word: Word | undefined): boolean =>
  /^\p{Lu}\p{Ll}/u.test(word?.original ?? "");

export function isName(words: readonly Word[], position: number): boolean {
  if (!isCapitalised(words[position])) return false;
  const getNeighbour = (offset: number): string =>
    words[position + offset]?.normalized ?? "";
  return (
    ABBREVIATIONS.has(getNeighbour(words[position - 1]?.original === "." ? -2 : -1)) ||
    (TITLES.has(getNeighbour(-1)) && !DETERMINERS.has(getNeighbour(-2))) ||
    (STREETS.has(getNeighbour(1)) && isCapitalised(words[position + 1])) ||
    STREET_ENDING.test(getNeighbour(0))
  );
}
