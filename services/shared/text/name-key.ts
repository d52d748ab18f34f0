/**
 * Computes the keys by which names are compared. Names are stored as they were typed, but names that look the same to a
 * reader get the same key. Keys are used for uniqueness checks, imports and lookups, and are never displayed.
 */

/** Matches characters without a visible width: joiners, soft hyphens, variation selectors and fillers. */
const IGNORABLE = /\p{Default_Ignorable_Code_Point}/gu;
/**
 * Matches all characters that look like a space, including no-break, thin and ideographic spaces, NEXT LINE and the
 * blank Braille pattern.
 */
const SPACES = /[\p{White_Space}\u2800]+/gu;
/** Matches hyphens, dashes and minus signs, including two that Unicode does not classify as dashes. */
const DASHES = /[\p{Dash}\u02d7\u2043]/gu;
/** Matches the characters that people use as an apostrophe, such as typographic and Ukrainian apostrophes. */
const APOSTROPHES = /[\u0060\u2018\u2019\u201b\u02b9\u02bb-\u02bd\u02c8\u2032]/gu;
/** The form that the accent ´ has after NFKC normalisation. People type that accent as an apostrophe. */
const DECOMPOSED_ACUTE = " \u0301";

/**
 * Removes all differences of case. The detour through upper case turns ß and ẞ into ss, ı into i, and the final ς into
 * σ. The dot that remains above the i of İ is removed, so that all four Turkish forms of i are equal.
 */
const foldCase = (text: string): string =>
  text
    .toLowerCase()
    .toUpperCase()
    .toLowerCase()
    .replaceAll("i\u0307", "i")
    .replaceAll("ς", "σ");

/**
 * Returns the key by which a name is compared. For example, ` ＷＥ 1–a ` and `we 1-A` both have the key `we 1-a`. The key
 * is empty if the name has no visible characters.
 */
export const nameKey = (text: string): string =>
  foldCase(
    text.normalize("NFKC").replace(IGNORABLE, "").replaceAll(DECOMPOSED_ACUTE, "'"),
  )
    .normalize("NFKC")
    .replace(APOSTROPHES, "'")
    .replace(DASHES, "-")
    .replace(SPACES, " ")
    .trim();

/** Matches a space between a letter and a digit, in either order. */
const LETTER_DIGIT_SPACE = /(?<=\p{L}) (?=\p{N})|(?<=\p{N}) (?=\p{L})/gu;

/**
 * Returns the key by which the names of flats are compared. It ignores a space between a letter and a digit, so `1A`
 * and `1 a` have the same key, but `1 1` and `11` do not.
 */
export const unitKey = (name: string): string =>
  nameKey(name).replace(LETTER_DIGIT_SPACE, "");

/** Returns a key that ignores the order of a name's parts, so `Left, Tom` and `Tom Left` have the same key. */
export const personKey = (name: string): string =>
  nameKey(name).split(/[ ,]/).filter(Boolean).sort().join(" ");
