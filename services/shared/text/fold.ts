/** Makes texts equal that differ only in case, accents, invisible characters, digits or apostrophes. */

/** Letters that Unicode does not decompose, with the usual spelling on keyboards without them. */
const LETTERS: Readonly<Record<string, string>> = {
  // Latin: Turkish, Nordic, Polish, Croatian, Vietnamese, Icelandic, French, German, Sami, Maltese, Azerbaijani, Hausa.
  ı: "i",
  ø: "o",
  æ: "ae",
  ł: "l",
  đ: "d",
  ð: "d",
  þ: "th",
  œ: "oe",
  ß: "ss",
  ŋ: "n",
  ħ: "h",
  ŧ: "t",
  ĸ: "k",
  ə: "e",
  ɓ: "b",
  ɗ: "d",
  ƙ: "k",
  ɛ: "e",
  ɔ: "o",
  // Greek final sigma; Ukrainian ґ, which many people write as г.
  ς: "σ",
  ґ: "г",
  // Persian and Urdu letters that look like Arabic ones, but have their own codes.
  ي: "ی",
  ى: "ی",
  ك: "ک",
  ة: "ه",
  ہ: "ه",
};
const APART = new RegExp(`[${Object.keys(LETTERS).join("")}]`, "gu");

/** Soft hyphens, joiners, direction marks, variation selectors, and the Arabic stretching stroke. */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}\u0640]/gu;

/** Accents and vowel points. In Indian and South-East Asian scripts and in kana, such marks are letters and are kept. */
const MARKS =
  /[[\p{M}&&[\p{Script=Inherited}\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{Script=Hebrew}\p{Script=Arabic}]]--[\u3099\u309a]]/gv;

/**
 * The variants of an apostrophe on keyboards and in word processors. In Ukrainian, Breton and Hawaiian it is a letter.
 */
export const APOSTROPHES = "'‘’‛ʼʻʽ`´＇";
const APOSTROPHE = new RegExp(`[${APOSTROPHES}]`, "gu");

const FOREIGN_DIGIT = /(?![0-9])\p{Nd}/gu;

/** Unicode arranges digits in groups of ten, each beginning with zero. */
function digitOf(digit: string): string {
  const code = digit.codePointAt(0) ?? 0;
  let zero = code;
  while (code - zero < 9 && /\p{Nd}/u.test(String.fromCodePoint(zero - 1))) zero--;
  return String(code - zero);
}

/** `٣` and `３` become `3`. */
export const latinDigits = (text: string): string => text.replace(FOREIGN_DIGIT, digitOf);

/** The visible text. Invisible characters and full-width letters can't hide a word from a rule. */
export const visible = (text: string): string =>
  text.normalize("NFKC").replace(INVISIBLE, "");

const PLAIN = /^[A-Za-z]+$/;
/** Most words have only these letters, and nothing to fold but their case. */
export const isPlain = (text: string): boolean => PLAIN.test(text);

/** `Straße` -> `strasse`, `İSTANBUL` -> `istanbul`, `ﬁre` -> `fire`, `①` -> `1`, `Сім’я` -> `сім'я`. */
export const fold = (text: string): string =>
  isPlain(text)
    ? text.toLowerCase()
    : latinDigits(
        text
          .normalize("NFC")
          .replace(APOSTROPHE, "'")
          .normalize("NFKD")
          // Decomposing destroys one apostrophe (´) and produces another (ŉ).
          .replace(APOSTROPHE, "'")
          .toLowerCase()
          .replace(INVISIBLE, "")
          .replace(MARKS, "")
          .replace(APART, (letter) => LETTERS[letter] ?? letter),
      ).normalize("NFC");
