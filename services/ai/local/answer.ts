/**
 * Extractive answers: sentences quoted from a passage that mentions every subject of the question and most of its other
 * words. Instructions in a text are only quoted, and a text that asks the same question is not an answer.
 */
import { excerpt } from "#backbone/basics";
import { wordsOf } from "#shared/text/words";
import type { Answer, Passage, Question } from "../provider.ts";
import { isQuestion, questionsOf, statementsOf } from "./questions.ts";
import { type Wanted, wantedBy } from "./wanted.ts";

const MAX_SENTENCES = 2;
const MAX_LENGTH = 600;
/** What a general word counts, beside 1 for the others. */
const GENERAL = 0.35;

type Matches = Passage["matches"];

interface Sought {
  wanted: Wanted | undefined;
  /** 0 to 1: how much of the question these words are. */
  share: (matches: Matches) => number;
}

export function answer(question: Question): Answer | null {
  const { asked, subjects = [], general = [], passages } = question;
  const weigh = (words: readonly string[]): number =>
    words.reduce((sum, word) => sum + (general.includes(word) ? GENERAL : 1), 0);
  const sought: Sought = {
    wanted: wantedBy(question.question),
    share: (matches) => weigh(matches.map((match) => match.asked)) / weigh(asked),
  };
  const candidates = passages.flatMap((passage, index) => {
    const has = (word: string): boolean =>
      passage.matches.some((match) => match.asked === word);
    const share = sought.share(passage.matches);
    const telling = asked.filter((word) => !general.includes(word));
    const isAbout =
      share > 0.5 &&
      subjects.every(has) &&
      (telling.length === 0 || telling.filter(has).length * 2 > telling.length);
    const best = isAbout ? bestOf(passage, sought) : null;
    return best ? [{ ...best, index, share }] : [];
  });
  const best = candidates.sort(
    (a, b) => b.share - a.share || b.weight - a.weight || a.index - b.index,
  )[0];
  if (!best) return null;
  return { text: excerpt(best.text, MAX_LENGTH), sources: [best.index] };
}

interface Best {
  text: string;
  weight: number;
}

/** The question's words in a sentence. */
function matchesIn(sentence: string, { matches }: Passage): Matches {
  const own = new Set(wordsOf(sentence));
  return matches.filter(({ words }) => words.some((word) => own.has(word)));
}

/** null: the passage is only a question, or its statements are about something else. */
function bestOf(passage: Passage, sought: Sought): Best | null {
  const { wanted, share } = sought;
  const statements = statementsOf(passage.text);
  const questions = [passage.title, ...questionsOf(passage.text)].filter(isQuestion);
  const asksTheSame = questions.some((one) => share(matchesIn(one, passage)) > 0.5);
  const best = bestSentences(passage, statements, sought);
  if (asksTheSame && (best?.share ?? 0) <= 0.5) return null;
  if (statements.length === 0 && questions.length > 0) return null;
  // If only the title matches, the text that follows it is the answer.
  const told = isQuestion(passage.title) ? [] : [passage.title];
  const found =
    best && best.share > 0
      ? best
      : { text: [...told, ...statements.slice(0, MAX_SENTENCES)].join(": "), weight: 0 };
  return found.text === "" || (wanted?.isNeeded && !wanted.isIn(found.text))
    ? null
    : found;
}

/** The sentence with most of the question's words, and a neighbour that tells the wanted fact if it does not. */
function bestSentences(
  passage: Passage,
  sentences: readonly string[],
  { wanted, share }: Sought,
): (Best & { share: number }) | null {
  const weighted = sentences.map((text, index) => {
    const own = share(matchesIn(text, passage));
    const tells = own > 0 && wanted?.isIn(text);
    return { index, text, share: own, tells, weight: own + (tells ? 0.2 : 0) };
  });
  const best = weighted.sort((a, b) => b.weight - a.weight || a.index - b.index)[0];
  if (!best || !wanted || best.tells) return best ?? null;
  const other = [1, -1, 2]
    .map((step) => best.index + step)
    .find((index) => wanted.isIn(sentences[index] ?? ""));
  if (other === undefined) return best;
  const both = sentences.slice(
    Math.min(other, best.index),
    Math.max(other, best.index) + 1,
  );
  return { ...best, text: both.join(" ") };
}
