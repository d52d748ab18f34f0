/**
 * Suggests a ticket's category and priority without an AI provider. A trained classifier finds the category and any
 * danger. If there is no danger, keyword lists determine the priority.
 */
import type { Danger } from "#shared/danger/kinds";
import { classifyReport, type RecognisedDanger } from "#shared/danger/recognise";
import type { Triage } from "../provider.ts";
import {
  blankOut,
  findPhrases,
  type NormalisedText,
  toNormalisedText,
  toPhrasePattern,
  toWholeWordRegExp,
} from "./phrases.ts";
import * as words from "./triage-words.ts";

const compileKeywords = (words: string): RegExp =>
  toWholeWordRegExp(toPhrasePattern(words));

const URGENT = words.URGENT.map(({ category, words, requiredContext }) => ({
  category,
  pattern: compileKeywords(words),
  requiredContext:
    requiredContext === undefined ? undefined : compileKeywords(requiredContext),
}));
const HIGH_PRIORITY = compileKeywords(words.HIGH);

/**
 * The parts of the patterns that find a negated danger within one clause, such as "No smell of gas or smoke" or "запаху
 * газу немає". "Not sure, gas smell" does not match, because the negation is in another clause.
 */
const negatableWord = toPhrasePattern(words.DENIABLE);
const filler = toPhrasePattern(words.FILLERS);
const negatedWords = `${negatableWord}(?: (?:of |von |nach )?${negatableWord})*`;
const NEGATED_DANGER = toWholeWordRegExp(
  `${toPhrasePattern(words.DENIALS)}(?: ${filler}){0,3} ${negatedWords}(?: (?:or|nor|oder|noch|чи|або|ні|ані) (?:${filler} )?${negatedWords})*`,
);
const DANGER_THEN_NEGATION = toWholeWordRegExp(
  `${negatedWords} ${toPhrasePattern(words.DENIED_AFTER)}`,
);

/**
 * The confidence that is reported for a category that follows from a danger or an urgent problem. It applies only to
 * the category, not to the priority.
 */
const DANGER_CONFIDENCE = 0.85;
/** The confidence that is reported if no keyword matches the text. */
const NO_MATCH_CONFIDENCE = 0.2;
const MAX_CONFIDENCE = 0.95;
const MAX_REASON_WORDS = 10;

export function triage(text: string): Triage {
  const normalisedText = [NEGATED_DANGER, DANGER_THEN_NEGATION].reduce(
    blankOut,
    toNormalisedText(text),
  );
  const { dangers, keywords, ...classification } = classifyReport(text);
  // If the text has no known keyword, the classifier has only fragments of words to go by, so its category gets a low
  // confidence.
  const { category, confidence } =
    keywords.length > 0
      ? {
          ...classification,
          confidence: Math.min(
            MAX_CONFIDENCE,
            Number(classification.confidence.toFixed(2)),
          ),
        }
      : { ...classification, confidence: NO_MATCH_CONFIDENCE };
  const [highPriorityWords, urgency] = [
    findPhrases(normalisedText, HIGH_PRIORITY),
    toDangerUrgency(dangers) ?? findUrgency(normalisedText),
  ];
  if (!urgency) {
    const because = [...keywords, ...highPriorityWords].slice(0, MAX_REASON_WORDS);
    return {
      category,
      priority: highPriorityWords.length > 0 ? "high" : "normal",
      confidence,
      because: [...new Set(because)],
    };
  }
  const because = [
    ...new Set([...urgency.matchedWords, ...keywords, ...highPriorityWords]),
  ].slice(0, MAX_REASON_WORDS);
  // An urgent problem, such as a gas leak, usually determines the category. If the problem's category is only "other",
  // the classifier's category is used, except that an urgent ticket is never categorised as "cleaning".
  if (urgency.category !== "other")
    return {
      category: urgency.category,
      priority: "urgent",
      confidence: DANGER_CONFIDENCE,
      because,
    };
  const categoryChoice =
    category === "cleaning" || category === "other"
      ? { category: "other", confidence: NO_MATCH_CONFIDENCE }
      : { category, confidence };
  return { ...categoryChoice, priority: "urgent", because };
}

/**
 * Returns a copy of the triage result that reports a danger which the built-in rules have missed. The priority becomes
 * urgent, and the category becomes that of the danger.
 */
export const withDanger = (triageResult: Triage, danger: Danger): Triage => ({
  ...triageResult,
  category: words.DANGER_CATEGORIES[danger],
  priority: "urgent",
  danger,
});

interface Urgency {
  category: string;
  /** The words of the text that show that the ticket is urgent. */
  matchedWords: string[];
}

function toDangerUrgency([danger]: readonly RecognisedDanger[]): Urgency | undefined {
  return (
    danger && {
      category: words.DANGER_CATEGORIES[danger.kind],
      matchedWords: danger.keywords,
    }
  );
}

function findUrgency(normalisedText: NormalisedText): Urgency | undefined {
  for (const { category, pattern, requiredContext } of URGENT) {
    const [matches, contextMatches] = [
      findPhrases(normalisedText, pattern),
      requiredContext ? findPhrases(normalisedText, requiredContext) : [],
    ];
    if (matches.length > 0 && (!requiredContext || contextMatches.length > 0))
      return { category, matchedWords: [...matches, ...contextMatches] };
  }
  return undefined;
}
