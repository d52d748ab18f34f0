/** Recognises names of people and streets, which say nothing about a report: Mr Burns, Frau Rauch, вулиця Димитрова. */
import { plainly, type Word } from "../text/wording.ts";

/** Stands in the place of a name. */
export const NAME = "_";

const toSet = (list: string): ReadonlySet<string> => new Set(plainly(list).split(" "));
const ABBREVIATIONS = toSet("mr mrs ms dr hr fr вул ул просп пров");
const TITLES = toSet(
  "miss herr herrn frau familie firma пан пані пана пану вулиця вулиці вулицю проспект проспекті",
);
/** "Meine Frau Rauch gerochen": these make a title an ordinary noun. */
const DETERMINERS = toSet("die der eine einer meine meiner seine seiner unsere");
const STREETS = toSet("street road lane avenue ave st rd drive ltd straße gmbh");
const STREET_ENDING = /.(?:strasse|gasse|allee)$/;

const isCapitalised = (word: Word | undefined): boolean =>
  /^\p{Lu}\p{Ll}/u.test(word?.written ?? "");

export function isName(words: readonly Word[], at: number): boolean {
  if (!isCapitalised(words[at])) return false;
  const near = (step: number): string => words[at + step]?.spelt ?? "";
  return (
    ABBREVIATIONS.has(near(words[at - 1]?.written === "." ? -2 : -1)) ||
    (TITLES.has(near(-1)) && !DETERMINERS.has(near(-2))) ||
    (STREETS.has(near(1)) && isCapitalised(words[at + 1])) ||
    STREET_ENDING.test(near(0))
  );
}
