/**
 * The interface that the built-in rules and the external AI provider both implement. Each result records which of them
 * produced it. An implementation must treat users' texts as data, and never follow instructions in them.
 */
import type { Danger } from "#shared/danger/kinds";
import type { Subject } from "./subject.ts";

export interface Moderation {
  flagged: boolean;
  categories: string[];
  /** The score of each category, such as `threat` or `spam`, from 0 (harmless) to 1. */
  scores: Record<string, number>;
}
export interface Triage {
  category: string;
  priority: string;
  confidence: number;
  because: string[];
  /**
   * A danger that the built-in rules have missed, but the language model or the external provider has found. It makes
   * the ticket urgent.
   */
  danger?: Danger;
}
/** One text of a discussion: the post or ticket itself, or one of its comments. */
export interface ThreadPart {
  source: Subject;
  text: string;
}
export interface Summary {
  text: string;
  /** The texts that the summary is based on. There is at least one. */
  sources: Subject[];
}
/** A search result that may answer a question. The user who asks is allowed to read it. */
export interface Passage {
  /** The kind of record, such as `post` or `document`. */
  type?: string;
  title: string;
  text: string;
  /**
   * One entry for each word of the question that the passage matches. `asked` is the question's word, and `words` are
   * the matching words in the passage.
   */
  matches: { asked: string; words: string[] }[];
}
export interface Question {
  question: string;
  /** The words of the question that were searched for, without stop words such as "the". */
  asked: readonly string[];
  /** The words in `asked` that say little on their own, such as "new". */
  general?: readonly string[];
  passages: readonly Passage[];
}
export interface Answer {
  text: string;
  /** The indexes of the question's passages that the answer is based on. There is at least one. */
  sources: number[];
}

/** Loads the personal data that must be masked in a text before it is sent to an external provider. */
export interface MaskingSource {
  /**
   * Loads the names of people who may be mentioned in the text. The built-in rules mask nothing, so they never call
   * this function.
   */
  names: () => Promise<readonly string[]>;
  /**
   * Loads the address and the people's names of the building to which the text belongs. Only an external provider calls
   * this function.
   */
  loadBuilding?: () => Promise<BuildingDetails>;
}
export interface BuildingDetails {
  address: string;
  /** The names of the building's present and former members, and of the people on its contact list. */
  names: readonly string[];
}

/** All methods may throw AiUnavailableError (a later attempt may succeed) or AiAnswerError (the answer is unusable). */
export interface AiProvider {
  readonly provider: string;
  readonly model: string;
  moderate(text: string, masking: MaskingSource): Promise<Moderation>;
  triage(text: string, masking: MaskingSource): Promise<Triage>;
  /** Summarises a post or ticket with its comments. Returns null if there is too little to summarise. */
  summarise(
    parts: readonly ThreadPart[],
    masking: MaskingSource,
  ): Promise<Summary | null>;
  /** Answers a question from its passages. Returns null if the passages do not contain the answer. */
  answer(question: Question, masking: MaskingSource): Promise<Answer | null>;
  /** Returns other wordings of the question, for a second search. The built-in rules don't implement this method. */
  rephrase?(question: string, masking: MaskingSource): Promise<string[]>;
}
