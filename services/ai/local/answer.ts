/**
 * Answers a question without an AI provider, by quoting sentences from a passage that contains all significant words of
 * the question. In doubt no answer is given, because a wrong answer is worse. The passages are only quoted, so
 * instructions in them have no effect. A passage that only asks the same question is not quoted.
 */
import { extractWords } from "#shared/text/words";
import type { Answer, Passage, Question } from "../provider.ts";
import { type FactKind, findFactKind, isFillerVerb } from "./fact-kinds.ts";
import { isQuestion, listQuestions } from "./questions.ts";
import { listQuotable } from "./statements.ts";

const MAX_SENTENCES = 2;
/**
 * A longer quotation is rejected rather than shortened, because its end may hold a condition such as "only with written
 * consent".
 */
const MAX_QUOTATION_LENGTH = 1_500;
/**
 * The weight of a question's word that says little on its own, such as "new". Every other word of the question has the
 * weight 1.
 */
const GENERAL_WORD_WEIGHT = 0.35;
/**
 * The weight of a matching word in a sentence if the passage's title has that word too. The weight is low because the
 * title applies to all sentences, so the word hardly helps to choose between them.
 */
const TITLE_WORD_WEIGHT = 0.15;
/** Added to a sentence's weight if it contains the kind of fact that the question asks for, such as a price or a time. */
const FACT_BONUS = 0.2;

type Matches = Passage["matches"];

interface AnswerCriteria {
  factKind: FactKind | undefined;
  /** Returns the weighted fraction of the question's words that these matches cover, from 0 to 1. */
  coverage: (matches: Matches) => number;
}

export function answer(question: Question): Answer | null {
  const { asked: questionWords, general: generalWords = [], passages } = question;
  const weigh = (words: readonly string[]): number =>
    words.reduce(
      (sum, word) => sum + (generalWords.includes(word) ? GENERAL_WORD_WEIGHT : 1),
      0,
    );
  const criteria: AnswerCriteria = {
    factKind: findFactKind(question.question),
    coverage: (matches) =>
      weigh(matches.map((match) => match.asked)) / weigh(questionWords),
  };
  const isRelevant = ({ matches }: Passage): boolean => {
    const unmatchedWords = questionWords.filter(
      (word) => !matches.some((match) => match.asked === word),
    );
    // The passage need not contain filler verbs such as "get", or words that only ask for a kind of fact. For example,
    // "€20" answers a question without the word "cost".
    const missingWords = unmatchedWords.filter(
      (word) => !isFillerVerb(word) && !criteria.factKind?.isQuestionWord(word),
    );
    return (
      criteria.coverage(matches) > 0.5 &&
      missingWords.every((word) => generalWords.includes(word)) &&
      // If the passage lacks a general word of the question, such as "new", at least two other words must match. A
      // single shared word shows only that the topic is the same.
      (missingWords.length === 0 || matches.length > 1)
    );
  };
  // The first suitable passage is quoted, because the search has already ranked matches in the title and exact matches
  // first.
  for (const [index, passage] of passages.entries()) {
    const text = isRelevant(passage) ? chooseQuote(passage, criteria) : null;
    if (text === null || text.length > MAX_QUOTATION_LENGTH) continue;
    // A document, such as a lease, covers many topics, so a match anywhere in it is not enough. Its title and the
    // quoted text together must contain more than half of the question's words.
    const quoteMatches = findMatches(`${passage.title} ${text}`, passage);
    if (passage.type !== "document" || criteria.coverage(quoteMatches) > 0.5)
      return { text, sources: [index] };
  }
  return null;
}

/** Returns the matches for those words of the question that occur in the given sentence of the passage. */
function findMatches(sentence: string, { matches }: Passage): Matches {
  const sentenceWords = new Set(extractWords(sentence));
  return matches.filter(({ words }) => words.some((word) => sentenceWords.has(word)));
}

/**
 * Returns the sentences of the passage that best answer the question. Returns null if the passage only asks questions,
 * repeats the user's question without answering it, or lacks the requested kind of fact.
 */
function chooseQuote(passage: Passage, criteria: AnswerCriteria): string | null {
  const { factKind, coverage } = criteria;
  const statements = listQuotable(passage);
  const questions = [passage.title, ...listQuestions(passage.text)].filter(isQuestion);
  const asksTheSame = questions.some(
    (question) => coverage(findMatches(question, passage)) > 0.5,
  );
  const best = findBestSentences(passage, statements, criteria);
  if (asksTheSame && (best?.coverage ?? 0) <= 0.5) return null;
  if (statements.length === 0 && questions.length > 0) return null;
  // If no sentence matches the question, only the title does. The title and the passage's first sentences are then
  // quoted.
  const titleLines = isQuestion(passage.title) ? [] : [passage.title];
  const quote =
    best && best.coverage > 0
      ? best.text
      : [...titleLines, ...statements.slice(0, MAX_SENTENCES)].join(": ");
  return quote === "" || (factKind && !factKind.occursIn(quote)) ? null : quote;
}

/**
 * Returns the sentence that best matches the question. If the question asks for a fact, such as a price, that only a
 * neighbouring sentence contains, the quotation is extended to that sentence.
 */
function findBestSentences(
  passage: Passage,
  sentences: readonly string[],
  { factKind, coverage }: AnswerCriteria,
): { text: string; coverage: number } | null {
  const titleMatches = findMatches(passage.title, passage);
  const candidates = sentences.map((text, index) => {
    const matches = findMatches(text, passage);
    const sentenceCoverage = coverage(matches);
    const coverageBeyondTitle = coverage(
      matches.filter((match) => !titleMatches.includes(match)),
    );
    const hasRequestedFact = sentenceCoverage > 0 && factKind?.occursIn(text);
    return {
      index,
      text,
      coverage: sentenceCoverage,
      tells: hasRequestedFact,
      weight:
        coverageBeyondTitle +
        TITLE_WORD_WEIGHT * sentenceCoverage +
        (hasRequestedFact ? FACT_BONUS : 0),
    };
  });
  const best = candidates.sort((a, b) => b.weight - a.weight || a.index - b.index)[0];
  // A document's quotation is never extended, because documents are quoted by paragraphs, and the next paragraph has
  // another topic.
  if (!best || !factKind || best.tells || passage.type === "document")
    return best ?? null;
  const neighbourIndex = [1, -1, 2]
    .map((step) => best.index + step)
    .find((index) => factKind.occursIn(sentences[index] ?? ""));
  if (neighbourIndex === undefined) return best;
  const adjacentSentences = sentences.slice(
    Math.min(neighbourIndex, best.index),
    Math.max(neighbourIndex, best.index) + 1,
  );
  return { ...best, text: adjacentSentences.join(" ") };
}
