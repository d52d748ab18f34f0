/**
 * Extractive answers: sentences quoted from passages that contain more than half of the question's words. Nothing is
 * invented, instructions in a text are only quoted, and a text that asks the same question is not an answer.
 */
import { excerpt } from "#backbone/basics";
import { wordsOf } from "#shared/text/words";
import type { Answer, Passage, Question } from "../provider.ts";
import { isQuestion, questionsOf, statementsOf } from "./questions.ts";

const MAX_SENTENCES = 2;
const MAX_LENGTH = 600;

export function answer({ question, asked, passages }: Question): Answer | null {
  const wantsTime =
    /\b(when|what time|how long|since|until|wann|ab wann|bis wann)\b|коли/i.test(
      question,
    );
  const candidates = passages.flatMap((passage, index) => {
    const has = passage.matches.length;
    const best = has * 2 > asked.length ? bestOf(passage, asked.length, wantsTime) : null;
    return best ? [{ index, has, ...best }] : [];
  });
  const best = candidates.sort(
    (a, b) => b.has - a.has || b.weight - a.weight || a.index - b.index,
  )[0];
  if (!best) return null;
  return { text: excerpt(best.text, MAX_LENGTH), sources: [best.index] };
}

interface Best {
  text: string;
  weight: number;
}

/** Number of the question's words in a sentence. */
const hitsIn = (sentence: string, { matches }: Passage): number => {
  const own = new Set(wordsOf(sentence));
  return matches.filter(({ words }) => words.some((word) => own.has(word))).length;
};

/** null: the passage is only a question, or its statements are about something else. */
function bestOf(passage: Passage, asked: number, wantsTime: boolean): Best | null {
  const statements = statementsOf(passage.text);
  const questions = [passage.title, ...questionsOf(passage.text)].filter(isQuestion);
  const asksTheSame = questions.some((question) => hitsIn(question, passage) * 2 > asked);
  const best = bestSentence(passage, statements, wantsTime);
  if (asksTheSame) return best && best.hits * 2 > asked ? best : null;
  if (best && best.hits >= 1) return best;
  // If only the title matches, the text that follows it is the answer.
  const told = isQuestion(passage.title) ? [] : [passage.title];
  const text = [...told, ...statements.slice(0, MAX_SENTENCES)].join(": ");
  return text === "" || (statements.length === 0 && questions.length > 0)
    ? null
    : { text, weight: 0 };
}

/** The sentence with most of the question's words, and the next one if a time is asked for and missing in the first. */
function bestSentence(
  passage: Passage,
  sentences: readonly string[],
  wantsTime: boolean,
): (Best & { hits: number }) | null {
  const weighted = sentences.map((sentence, index) => {
    const hits = hitsIn(sentence, passage);
    return {
      index,
      sentence,
      hits,
      weight: hits + (wantsTime && TIME.test(sentence) ? 0.5 : 0),
    };
  });
  const best = weighted.sort((a, b) => b.weight - a.weight || a.index - b.index)[0];
  if (!best) return null;
  const next = sentences[best.index + 1];
  const more =
    wantsTime && !TIME.test(best.sentence) && next && TIME.test(next) ? ` ${next}` : "";
  return { text: best.sentence + more, hits: best.hits, weight: best.weight };
}

const TIME =
  /\d|monday|tuesday|wednesday|thursday|friday|saturday|sunday|montag|dienstag|mittwoch|donnerstag|freitag|samstag|sonntag|понеділ|вівтор|серед|четвер|п.ятниц|субот|неділ/i;
