/**
 * Extractive answers: sentences quoted from a passage that mentions every telling word of the question. No answer is
 * better than a wrong one. Instructions in a text are only quoted, and a text that asks the same question is not an answer.
 */
import { wordsOf } from "#shared/text/words";
import type { Answer, Passage, Question } from "../provider.ts";
import { isQuestion, questionsOf } from "./questions.ts";
import { listQuotable } from "./statements.ts";
import { isLight, type Wanted, wantedBy } from "./wanted.ts";

const MAX_SENTENCES = 2;
/** A longer quotation is left out, not cut: its end may hold the condition. */
const MAX_QUOTATION = 1_500;
/** What a general word counts, beside 1 for the others. */
const GENERAL = 0.35;
/** What a word of the title counts in a sentence: it holds for all of them, so it hardly chooses between them. */
const IN_TITLE = 0.15;
/** What the wanted kind of fact adds to a sentence. */
const TELLS = 0.2;

type Matches = Passage["matches"];

interface Sought {
  wanted: Wanted | undefined;
  /** 0 to 1: how much of the question these words are. */
  share: (matches: Matches) => number;
}

export function answer(question: Question): Answer | null {
  const { asked, general = [], passages } = question;
  const weigh = (words: readonly string[]): number =>
    words.reduce((sum, word) => sum + (general.includes(word) ? GENERAL : 1), 0);
  const sought: Sought = {
    wanted: wantedBy(question.question),
    share: (matches) => weigh(matches.map((match) => match.asked)) / weigh(asked),
  };
  const isAbout = ({ matches }: Passage): boolean => {
    const lacking = asked.filter((word) => !matches.some((one) => one.asked === word));
    // A price or a phone number stands for the word that asks for it.
    const open = lacking.filter(
      (word) => !isLight(word) && !sought.wanted?.isAskedBy(word),
    );
    return (
      sought.share(matches) > 0.5 &&
      open.every((word) => general.includes(word)) &&
      // One word in common is the same subject, but not yet the same matter.
      (open.length === 0 || matches.length > 1)
    );
  };
  // The search has put first what matches in the title, and by the words themselves.
  for (const [index, passage] of passages.entries()) {
    const text = isAbout(passage) ? quoteOf(passage, sought) : null;
    if (text === null || text.length > MAX_QUOTATION) continue;
    // A document has many subjects, so the words of the question must meet in the quotation.
    const inQuote = matchesIn(`${passage.title} ${text}`, passage);
    if (passage.type !== "document" || sought.share(inQuote) > 0.5)
      return { text, sources: [index] };
  }
  return null;
}

/** The question's words in a sentence. */
function matchesIn(sentence: string, { matches }: Passage): Matches {
  const own = new Set(wordsOf(sentence));
  return matches.filter(({ words }) => words.some((word) => own.has(word)));
}

/** null: the passage is only a question, or its statements are about something else. */
function quoteOf(passage: Passage, sought: Sought): string | null {
  const { wanted, share } = sought;
  const statements = listQuotable(passage);
  const questions = [passage.title, ...questionsOf(passage.text)].filter(isQuestion);
  const asksTheSame = questions.some((one) => share(matchesIn(one, passage)) > 0.5);
  const best = bestSentences(passage, statements, sought);
  if (asksTheSame && (best?.share ?? 0) <= 0.5) return null;
  if (statements.length === 0 && questions.length > 0) return null;
  // If only the title matches, the text that follows it is the answer.
  const told = isQuestion(passage.title) ? [] : [passage.title];
  const found =
    best && best.share > 0
      ? best.text
      : [...told, ...statements.slice(0, MAX_SENTENCES)].join(": ");
  return found === "" || (wanted && !wanted.isIn(found)) ? null : found;
}

/** The sentence with most of the question's words, and a neighbour that tells the wanted fact if it does not. */
function bestSentences(
  passage: Passage,
  sentences: readonly string[],
  { wanted, share }: Sought,
): { text: string; share: number } | null {
  const inTitle = matchesIn(passage.title, passage);
  const weighted = sentences.map((text, index) => {
    const matches = matchesIn(text, passage);
    const own = share(matches);
    const beyond = share(matches.filter((match) => !inTitle.includes(match)));
    const tells = own > 0 && wanted?.isIn(text);
    return {
      index,
      text,
      share: own,
      tells,
      weight: beyond + IN_TITLE * own + (tells ? TELLS : 0),
    };
  });
  const best = weighted.sort((a, b) => b.weight - a.weight || a.index - b.index)[0];
  // The next paragraph of a document has another subject.
  if (!best || !wanted || best.tells || passage.type === "document") return best ?? null;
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
