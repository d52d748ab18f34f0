/** Splits texts into sentences and words. */
import { lazy } from "#shared/flow/lazy";
import { isPair, wordsOf } from "#shared/text/words";

const segmenter = lazy(() => new Intl.Segmenter("en", { granularity: "sentence" }));

/** Line breaks also end a sentence, because people omit full stops. */
export const sentencesOf = (text: string): string[] =>
  text
    .split(/\n+/)
    .flatMap(sentencesIn)
    .map((sentence) => sentence.trim())
    .filter((sentence) => sentence !== "");

/** The segmenter ends a sentence at every full stop before a capital, also in "am 18. März" and "Dr. Weber". */
function sentencesIn(line: string): string[] {
  const sentences: string[] = [];
  let start = 0;
  for (const { index, segment } of segmenter().segment(line)) {
    const end = index + segment.length;
    const before = line.slice(Math.max(start, end - CONTEXT), end);
    if (end < line.length && goesOn(before, line.slice(end, end + CONTEXT))) continue;
    sentences.push(line.slice(start, end));
    start = end;
  }
  return sentences;
}

/** Characters on each side of a full stop that decide about it. */
const CONTEXT = 30;

const setOf = (list: string): ReadonlySet<string> => new Set(list.split(/\s+/));
/** Those that rarely end a sentence, unlike "etc." and "usw.". */
const ABBREVIATIONS = setOf(`mr mrs ms dr prof st approx e.g i.e incl
  hr fr fa fam nr tel str ca bzw ggf evtl inkl zzgl exkl gem lt sog vgl abs z.b d.h u.a mind max bspw mo di mi sa
  jan feb apr aug sep sept okt oct nov dez dec вул просп пров буд кв тел ім напр`);
/** A number after one of these is an ordinal: "am 18.", "im 2.". */
const BEFORE_ORDINAL = setOf(
  "am im vom zum zur beim der die das dem den des jeden jedem jeder",
);
const AFTER_ORDINAL =
  setOf(`januar jänner februar märz april mai juni juli august september oktober november dezember
  jan feb mär mrz apr jun jul aug sep sept okt nov dez og ug stock etage obergeschoss untergeschoss quartal halbjahr
  werktag advent mahnung bauabschnitt`);

function goesOn(before: string, after: string): boolean {
  const [last = "", previous] = before
    .trim()
    .toLowerCase()
    .split(/[\s(]+/)
    .reverse();
  if (!last.endsWith(".")) return false;
  const word = last.slice(0, -1);
  const next = after.toLowerCase().split(/[^\p{L}]/u)[0] ?? "";
  if (/^\d{1,2}(?:\.?[-–/]\d{1,2})?$/.test(word))
    // A number that stands first numbers a list.
    return (
      previous === undefined || BEFORE_ORDINAL.has(previous) || AFTER_ORDINAL.has(next)
    );
  // "z. B." and "d. h."; a single letter by itself may be a staircase or a unit.
  const isLetter = (one = ""): boolean => /^\p{L}\.$/u.test(one);
  if (isLetter(last)) return isLetter(previous) || isLetter(after.slice(0, 2));
  return ABBREVIATIONS.has(word);
}

const MIN_WORD = 4;
/** Words of some length; all words in scripts without spaces. */
export const longWordsOf = (text: string): string[] =>
  wordsOf(text).filter((word) => word.length >= MIN_WORD || isPair(word));
