/** Splits texts into sentences and words. */
import { lazy } from "#shared/flow/lazy";
import { extractWords, isCharacterPair } from "#shared/text/words";

const segmenter = lazy(() => new Intl.Segmenter("en", { granularity: "sentence" }));

/** Splits a text into sentences. A line break also ends a sentence, because people often omit the full stop. */
export const splitSentences = (text: string): string[] =>
  text
    .split(/\n+/)
    .flatMap(splitLine)
    .map((sentence) => sentence.trim())
    .filter((sentence) => sentence !== "");

/**
 * Splits one line into sentences. `Intl.Segmenter` ends a sentence at every full stop before a capital letter, even in
 * "am 18. März" and "Dr. Weber", so such segments are joined again.
 */
function splitLine(line: string): string[] {
  const sentences: string[] = [];
  let start = 0;
  for (const { index, segment } of segmenter().segment(line)) {
    const end = index + segment.length;
    const textBefore = line.slice(Math.max(start, end - CONTEXT_LENGTH), end);
    if (
      end < line.length &&
      continuesSentence(textBefore, line.slice(end, end + CONTEXT_LENGTH))
    )
      continue;
    sentences.push(line.slice(start, end));
    start = end;
  }
  return sentences;
}

/** The number of characters on each side of a full stop that are examined to decide whether it ends the sentence. */
const CONTEXT_LENGTH = 30;

const toWordSet = (list: string): ReadonlySet<string> => new Set(list.split(/\s+/));
/**
 * Abbreviations whose full stop is not treated as the end of a sentence. "etc." and "usw." are not listed, because they
 * often do end a sentence.
 */
const ABBREVIATIONS = toWordSet(`mr mrs ms dr prof st approx e.g i.e incl
  hr fr fa fam nr tel str ca bzw ggf evtl inkl zzgl exkl gem lt sog vgl abs z.b d.h u.a mind max bspw mo di mi sa
  jan feb apr aug sep sept okt oct nov dez dec вул просп пров буд кв тел ім напр`);
/**
 * German words after which a number with a full stop is an ordinal, as in "am 18." (on the 18th). That full stop does
 * not end the sentence.
 */
const BEFORE_ORDINAL = toWordSet(
  "am im vom zum zur beim der die das dem den des jeden jedem jeder",
);
const AFTER_ORDINAL =
  toWordSet(`januar jänner februar märz april mai juni juli august september oktober november dezember
  jan feb mär mrz apr jun jul aug sep sept okt nov dez og ug stock etage obergeschoss untergeschoss quartal halbjahr
  werktag advent mahnung bauabschnitt`);

function continuesSentence(textBefore: string, textAfter: string): boolean {
  const [lastWord = "", previousWord] = textBefore
    .trim()
    .toLowerCase()
    .split(/[\s(]+/)
    .reverse();
  if (!lastWord.endsWith(".")) return false;
  const word = lastWord.slice(0, -1);
  const nextWord = textAfter.toLowerCase().split(/[^\p{L}]/u)[0] ?? "";
  if (/^\d{1,2}(?:\.?[-–/]\d{1,2})?$/.test(word))
    // The full stop after a number does not end the sentence if the number starts a list item ("1. Keys"), or is a
    // German ordinal ("am 18. März").
    return (
      previousWord === undefined ||
      BEFORE_ORDINAL.has(previousWord) ||
      AFTER_ORDINAL.has(nextWord)
    );
  // Two single letters in a row are an abbreviation, such as the German "z. B.". One letter alone can end a sentence,
  // as in "staircase B.".
  const isInitial = (token = ""): boolean => /^\p{L}\.$/u.test(token);
  if (isInitial(lastWord))
    return isInitial(previousWord) || isInitial(textAfter.slice(0, 2));
  return ABBREVIATIONS.has(word);
}

const MIN_WORD_LENGTH = 4;
/**
 * Returns the words of a text that have at least four letters. In scripts without spaces, such as Chinese, all words
 * are returned.
 */
export const listLongWords = (text: string): string[] =>
  extractWords(text).filter(
    (word) => word.length >= MIN_WORD_LENGTH || isCharacterPair(word),
  );
