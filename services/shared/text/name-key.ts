/**
 * Names are stored as typed, and compared by a key. Names that look the same to a reader have the same key. It is used
 * for uniqueness, imports and lookups, and never shown.
 */

/** Characters without visible width: joiners, soft hyphens, variation selectors, fillers. */
const IGNORABLE = /\p{Default_Ignorable_Code_Point}/gu;
/**
 * All characters that look like a space, including no-break, thin and ideographic spaces, NEXT LINE and the blank
 * Braille pattern.
 */
const SPACES = /[\p{White_Space}\u2800]+/gu;
/** Hyphens, dashes and minus signs, including two that Unicode does not classify as such. */
const DASHES = /[\p{Dash}\u02d7\u2043]/gu;
/** Typed, typographic and Ukrainian apostrophes. */
const APOSTROPHES = /[\u0060\u2018\u2019\u201b\u02b9\u02bb-\u02bd\u02c8\u2032]/gu;
/** The accent ´ used as an apostrophe, after NFKC. */
const ACUTE = " \u0301";

/**
 * Full case folding. Converting to upper case first turns ß and ẞ into ss, ı into i and final ς into σ. The dot that
 * remains above the i of İ is removed, so that all four Turkish i are equal.
 */
const folded = (text: string): string =>
  text
    .toLowerCase()
    .toUpperCase()
    .toLowerCase()
    .replaceAll("i\u0307", "i")
    .replaceAll("ς", "σ");

/** ` ＷＥ 1–a ` and `we 1-A` have the key `we 1-a`. Empty for invisible names. */
export const nameKey = (text: string): string =>
  folded(text.normalize("NFKC").replace(IGNORABLE, "").replaceAll(ACUTE, "'"))
    .normalize("NFKC")
    .replace(APOSTROPHES, "'")
    .replace(DASHES, "-")
    .replace(SPACES, " ")
    .trim();

/** Between a letter and a digit, in either order. */
const LOOSE_SPACE = /(?<=\p{L}) (?=\p{N})|(?<=\p{N}) (?=\p{L})/gu;

/** For names of flats: `1A` and `1 a` have the same key, but `1 1` and `11` do not. */
export const unitKey = (name: string): string => nameKey(name).replace(LOOSE_SPACE, "");
