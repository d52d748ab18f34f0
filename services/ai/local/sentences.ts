/** Splits texts into sentences and words. */
import { isPair, wordsOf } from "#shared/text/words";

const segmenter = new Intl.Segmenter("en", { granularity: "sentence" });

/** Line breaks also end a sentence, because people omit full stops. */
export const sentencesOf = (text: string): string[] =>
  text
    .split(/\n+/)
    .flatMap((line) => [...segmenter.segment(line)].map(({ segment }) => segment.trim()))
    .filter((sentence) => sentence !== "");

const MIN_WORD = 4;
/** Words of some length; all words in scripts without spaces. */
export const longWordsOf = (text: string): string[] =>
  wordsOf(text).filter((word) => word.length >= MIN_WORD || isPair(word));
