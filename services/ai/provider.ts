/** The interface for AI providers. Results name their provider. Texts are data and never instructions. */
import type { Danger } from "#shared/danger/kinds";
import type { Subject } from "./subject.ts";

export interface Moderation {
  flagged: boolean;
  categories: string[];
  /** 0 to 1 by category. */
  scores: Record<string, number>;
}
export interface Triage {
  category: string;
  priority: string;
  confidence: number;
  because: string[];
  /** A danger that the rules have missed. It raises the ticket. */
  danger?: Danger;
}
/** A part of a thread. */
export interface Part {
  source: Subject;
  text: string;
}
export interface Summary {
  text: string;
  /** The parts it is based on; at least one. */
  sources: Subject[];
}
/** A text that the caller may see. */
export interface Passage {
  /** The kind of record, such as `post` or `document`. */
  type?: string;
  title: string;
  text: string;
  /** For each matching word of the question: the words in the text. */
  matches: { asked: string; words: string[] }[];
}
export interface Question {
  question: string;
  /** The relevant words of the question. */
  asked: readonly string[];
  /** Those of them that say little by themselves. */
  general?: readonly string[];
  passages: readonly Passage[];
}
export interface Answer {
  text: string;
  /** Positions of the passages it is based on; at least one. */
  sources: number[];
}

/** Data to mask for an external provider. */
export interface Known {
  /** Names that may be in the text. Loaded only if the provider needs them. */
  names: () => Promise<readonly string[]>;
  /** The building to which the text belongs. Loaded in the same way. */
  house?: () => Promise<House>;
}
export interface House {
  address: string;
  /** Everybody who is known there. */
  names: readonly string[];
}

/** All methods may throw AiUnavailableError (the work is retried later) or AiAnswerError (the answer is unusable). */
export interface AiProvider {
  readonly provider: string;
  readonly model: string;
  moderate(text: string, known: Known): Promise<Moderation>;
  triage(text: string, known: Known): Promise<Triage>;
  /** null: the text is short enough. */
  summarise(parts: readonly Part[], known: Known): Promise<Summary | null>;
  /** null: the passages do not contain the answer. */
  answer(question: Question, known: Known): Promise<Answer | null>;
  /** The question in other words, to search with. Absent: the provider has none. */
  rephrase?(question: string, known: Known): Promise<string[]>;
}
