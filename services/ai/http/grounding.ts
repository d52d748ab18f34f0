/** Checks that what a provider says comes from the texts that it was given. */
import { visible } from "#shared/text/fold";
import { finderOf, wordsIn } from "#shared/text/wording";
import { AiAnswerError } from "../errors.ts";
import { ENGLISH, GERMAN } from "../local/moderation-words.ts";
import { longWordsOf } from "../local/sentences.ts";

const REFERENCES =
  /https?:\/\/[^\s)\]}>"']+|www\.[^\s)\]}>"']+|[\w.+-]{1,64}@[\w-]+\.[\w.]+|\+?\d[\d\s()/-]{6,}\d/giu;
/** It belongs to the sentence around a link. */
const PUNCTUATION = /[.,;:!?…»“”’*`]{1,5}$/u;
/** Forms of a word begin alike. */
const STEM = 5;

const bare = (text: string): string =>
  visible(text)
    .toLowerCase()
    .replace(/[\s()/-]/g, "");

const [findEnglish, findGerman] = [finderOf(ENGLISH), finderOf(GERMAN)];

function guessLanguage(text: string): "en" | "de" | "uk" | undefined {
  if (/[іїє]/i.test(text)) return "uk";
  const words = wordsIn(text);
  const lead = findEnglish(words).length - findGerman(words).length;
  // A single word, such as "to" or "is", may be one of another language.
  if (Math.abs(lead) < 2) return undefined;
  return lead > 0 ? "en" : "de";
}

function sharesWords(text: string, sources: string): boolean {
  const listStems = (one: string): string[] => [
    ...longWordsOf(one).map((word) => word.slice(0, STEM)),
    ...(one.match(/\d+/g) ?? []),
  ];
  const [own, known] = [listStems(text), new Set(listStems(sources))];
  return own.length === 0 || own.some((stem) => known.has(stem));
}

function mayBeTranslated(exchange: string, sources: string): boolean {
  const language = guessLanguage(exchange);
  return language === undefined || language !== guessLanguage(sources);
}

/**
 * Links, addresses and phone numbers must occur in the sources. So must some of the words, unless they answer a question
 * in another language.
 * @throws AiAnswerError
 */
export function checkGrounding(
  text: string,
  sources: readonly string[],
  question?: string,
): string {
  const all = sources.join("\n");
  const there = bare(all);
  const references = text.match(REFERENCES) ?? [];
  if (references.some((one) => !there.includes(bare(one.replace(PUNCTUATION, "")))))
    throw new AiAnswerError("it contains an address that is in no source");
  if (sharesWords(text, all) || (question && mayBeTranslated(`${question} ${text}`, all)))
    return text.trim();
  throw new AiAnswerError("it is not based on the sources");
}
