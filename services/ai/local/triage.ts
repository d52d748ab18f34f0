/** The built-in triage: the model gives danger and category, and words give the priority of the rest. */
import type { Danger } from "#shared/danger/kinds";
import { type Recognised, sortReport } from "#shared/danger/recognise";
import type { Triage } from "../provider.ts";
import { type Clauses, clausesOf, foundIn, phrase, whole, without } from "./phrases.ts";
import * as words from "./triage-words.ts";

const list = (words: string): RegExp => whole(phrase(words));

const URGENT = words.URGENT.map(({ category, words, beside }) => ({
  category,
  pattern: list(words),
  beside: beside === undefined ? undefined : list(beside),
}));
const HIGH = list(words.HIGH);

/**
 * Matches "No smell of gas or smoke" within one clause, and "запаху газу немає". "not sure, gas smell" is not a denial.
 */
const deniable = phrase(words.DENIABLE);
const filler = phrase(words.FILLERS);
const denied = `${deniable}(?: (?:of |von |nach )?${deniable})*`;
const DENIED = whole(
  `${phrase(words.DENIALS)}(?: ${filler}){0,3} ${denied}(?: (?:or|nor|oder|noch|чи|або|ні|ані) (?:${filler} )?${denied})*`,
);
const DENIED_AFTER = whole(`${denied} ${phrase(words.DENIED_AFTER)}`);

/** Confidence in the category if a danger determines it. The urgency itself is certain. */
const DANGER_CONFIDENCE = 0.85;
/** Confidence if no word matches. */
const UNKNOWN = 0.2;
const MOST = 0.95;
const MAX_TOLD = 10;

export function triage(text: string): Triage {
  const said = [DENIED, DENIED_AFTER].reduce(without, clausesOf(text));
  const { dangers, because: found, ...sorted } = sortReport(text);
  // Without a known word, the model's choice rests on pieces of words alone.
  const { category, confidence } =
    found.length > 0
      ? { ...sorted, confidence: Math.min(MOST, Number(sorted.confidence.toFixed(2))) }
      : { ...sorted, confidence: UNKNOWN };
  const [high, danger] = [foundIn(said, HIGH), gravestOf(dangers) ?? urgencyIn(said)];
  if (!danger) {
    const because = [...found, ...high].slice(0, MAX_TOLD);
    return {
      category,
      priority: high.length > 0 ? "high" : "normal",
      confidence,
      because: [...new Set(because)],
    };
  }
  const because = [...new Set([...danger.found, ...found, ...high])].slice(0, MAX_TOLD);
  // A danger without its own category belongs to the text's other subject, but never to smells and dirt.
  if (danger.category !== "other")
    return {
      category: danger.category,
      priority: "urgent",
      confidence: DANGER_CONFIDENCE,
      because,
    };
  const kind =
    category === "cleaning" || category === "other"
      ? { category: "other", confidence: UNKNOWN }
      : { category, confidence };
  return { ...kind, priority: "urgent", because };
}

/** Adds a danger that the words have not shown. */
export const asUrgent = (found: Triage, danger: Danger): Triage => ({
  ...found,
  category: words.DANGER_CATEGORIES[danger],
  priority: "urgent",
  danger,
});

interface Sorted {
  category: string;
  /** The words that led to the result. */
  found: string[];
}

function gravestOf([danger]: readonly Recognised[]): Sorted | undefined {
  return (
    danger && { category: words.DANGER_CATEGORIES[danger.kind], found: danger.because }
  );
}

function urgencyIn(clauses: Clauses): Sorted | undefined {
  for (const { category, pattern, beside } of URGENT) {
    const [found, others] = [
      foundIn(clauses, pattern),
      beside ? foundIn(clauses, beside) : [],
    ];
    if (found.length > 0 && (!beside || others.length > 0))
      return { category, found: [...found, ...others] };
  }
  return undefined;
}
