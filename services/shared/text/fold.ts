/**
 * Folds text for comparison, so that strings become equal if they differ only in case, accents, invisible characters,
 * the script of their digits, or the kind of apostrophe.
 */

/**
 * Maps letters that Unicode normalisation doesn't reduce to a base letter to the spelling that people use on keyboards
 * without them.
 */
const LETTER_REPLACEMENTS: Readonly<Record<string, string>> = {
  // Latin letters of Turkish, the Nordic languages, Polish, Croatian, Vietnamese, Icelandic, French, German, Sami,
  // Maltese, Azerbaijani and Hausa.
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
  // The Greek final sigma, and the Ukrainian ґ, which many people write as г.
  ς: "σ",
  ґ: "г",
  // Arabic, Persian and Urdu letters that look alike but have different code points are mapped to one form.
  ي: "ی",
  ى: "ی",
  ك: "ک",
  ة: "ه",
  ہ: "ه",
};
const REPLACED_LETTER = new RegExp(
  `[${Object.keys(LETTER_REPLACEMENTS).join("")}]`,
  "gu",
);

/**
 * Matches characters that folding removes: soft hyphens, joiners, direction marks, variation selectors, and the Arabic
 * stretching stroke (tatweel).
 */
const INVISIBLE = /[\p{Cf}\p{Default_Ignorable_Code_Point}\u0640]/gu;

/**
 * Matches the accents and vowel points that folding removes. The combining marks of Indian and South-East Asian scripts
 * and of Japanese kana are kept, because they distinguish letters there.
 */
const MARKS =
  /[[\p{M}&&[\p{Script=Inherited}\p{Script=Latin}\p{Script=Greek}\p{Script=Cyrillic}\p{Script=Hebrew}\p{Script=Arabic}]]--[\u3099\u309a]]/gv;

/**
 * The characters that keyboards and word processors produce for an apostrophe. They are unified instead of removed,
 * because the apostrophe is a letter in Ukrainian, Breton and Hawaiian.
 */
export const APOSTROPHES = "'‘’‛ʼʻʽ`´＇";
const APOSTROPHE = new RegExp(`[${APOSTROPHES}]`, "gu");

const NON_ASCII_DIGIT = /(?![0-9])\p{Nd}/gu;

/**
 * Converts a digit of any script to an ASCII digit. Unicode arranges each script's digits in order from zero to nine,
 * so the value is the distance from the script's zero.
 */
function toAsciiDigit(digit: string): string {
  const code = digit.codePointAt(0) ?? 0;
  let zeroCodePoint = code;
  while (
    code - zeroCodePoint < 9 &&
    /\p{Nd}/u.test(String.fromCodePoint(zeroCodePoint - 1))
  )
    zeroCodePoint--;
  return String(code - zeroCodePoint);
}

/** Converts the digits of any script to ASCII digits, such as `٣` and `３` to `3`. */
export const toAsciiDigits = (text: string): string =>
  text.replace(NON_ASCII_DIGIT, toAsciiDigit);

/**
 * Removes invisible characters and normalises full-width letters, so that nobody can use them to hide a word from a
 * rule that checks text.
 */
export const toVisibleText = (text: string): string =>
  text.normalize("NFKC").replace(INVISIBLE, "");

const ASCII_LETTERS = /^[A-Za-z]+$/;
/**
 * Returns whether the text consists only of ASCII letters. Most words do, and they can take a fast path, because only
 * their case needs folding.
 */
export const isAsciiWord = (text: string): boolean => ASCII_LETTERS.test(text);

/**
 * Returns the text in lower case and without accents, for comparisons. For example, `Straße` becomes `strasse`,
 * `İSTANBUL` becomes `istanbul`, `ﬁre` becomes `fire`, `①` becomes `1`, and `Сім’я` becomes `сім'я`.
 */
export const fold = (text: string): string =>
  isAsciiWord(text)
    ? text.toLowerCase()
    : toAsciiDigits(
        text
          .normalize("NFC")
          .replace(APOSTROPHE, "'")
          .normalize("NFKD")
          // Apostrophes are replaced both before and after NFKD, because NFKD destroys one apostrophe (´) and produces
          // another (from ŉ).
          .replace(APOSTROPHE, "'")
          .toLowerCase()
          .replace(INVISIBLE, "")
          .replace(MARKS, "")
          .replace(REPLACED_LETTER, (letter) => LETTER_REPLACEMENTS[letter] ?? letter),
      ).normalize("NFC");
