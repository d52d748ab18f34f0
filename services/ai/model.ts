/** Types and views of results. */
import { createHash } from "node:crypto";
import { UUID } from "#backbone/basics";
import type { Moderation, Triage } from "./provider.ts";
import type { Subject } from "./subject.ts";

/** Everything that is moderated, including marketplace texts. */
export interface Judged {
  type: Subject["type"] | "listing" | "review";
  id: string;
}
/** Whether it can be summarised, and be a source of summaries. */
export const isSubject = (judged: Judged): judged is Subject =>
  judged.type !== "listing" && judged.type !== "review";

/** A text to analyse, and who may see the results. */
export interface Analysis {
  subject: Judged;
  revision: number;
  buildingId: string;
  /** null: a former resident. */
  authorId: string | null;
  title: string;
  text: string;
  /** Of a ticket: when it got this text. Without it, no danger is reported. */
  writtenAt?: string;
}
export type Task = "moderation" | "triage" | "summary";

export interface ResultDoc {
  /** `{type}/{id}/{revision}/{task}`, and for threads also a hash of the comments. There is one result per id. */
  _id: string;
  subject: Judged;
  revision: number;
  buildingId: string;
  /** null: a former resident. */
  authorId: string | null;
  task: Task;
  moderation: Moderation | null;
  triage: Triage | null;
  summary: string | null;
  /** The texts that a summary is based on. */
  sources: Subject[];
  provider: string;
  model: string;
  inputHash: string;
  createdAt: Date;
}

export const keyOf = ({
  subject,
  revision,
}: Pick<Analysis, "subject" | "revision">): string =>
  `${subject.type}/${subject.id}/${revision}`;

export const inputOf = ({ title, text }: Pick<Analysis, "title" | "text">): string =>
  title === "" ? text : `${title}\n\n${text}`;
export const hashOf = (input: string): string =>
  createHash("sha256").update(input).digest("hex");

export const resultIdOf = (
  about: Pick<Analysis, "subject" | "revision">,
  task: Task,
  thread = "",
): string => `${keyOf(about)}/${task}${thread === "" ? "" : `/${thread}`}`;

/** The form of what `resultIdOf` returns. */
export const RESULT_ID = new RegExp(`^[a-z]+/${UUID}/\\d+/[a-z]+(?:/[0-9a-f]+)?$`);

export type Findings = Partial<
  Pick<ResultDoc, "moderation" | "triage" | "summary" | "sources">
>;
export type Made = Pick<ResultDoc, "provider" | "model" | "inputHash">;
export type About = Pick<ResultDoc, "subject" | "revision" | "buildingId" | "authorId">;

/** @param thread hash of the summarised thread; "": only the text itself */
export function resultDoc(
  { subject, revision, buildingId, authorId }: About,
  task: Task,
  findings: Findings,
  made: Made,
  now: Date,
  thread = "",
): ResultDoc {
  const none = { moderation: null, triage: null, summary: null, sources: [] };
  const about = { subject, revision, buildingId, authorId, task };
  const _id = resultIdOf({ subject, revision }, task, thread);
  return { _id, ...about, ...none, ...findings, ...made, createdAt: now };
}

/** Below this confidence, a triage is marked as a guess. */
const SURE_FROM = 0.6;
export const isSure = ({ confidence }: { confidence: number }): boolean =>
  confidence >= SURE_FROM;

export const viewResult = ({
  _id,
  buildingId: _,
  authorId: __,
  sources = [],
  ...doc
}: ResultDoc) => ({
  ...doc,
  id: _id,
  triage: doc.triage && { ...doc.triage, sure: isSure(doc.triage) },
  sources,
  createdAt: doc.createdAt.toISOString(),
});

/** A post or ticket with its comments. */
export interface Thread extends About {
  subject: Subject;
  title: string;
  text: string;
  comments: { id: string; authorId: string | null; text: string }[];
  /** All authors. */
  people: string[];
}

/** Posts are summarised again after this number of comments. */
const SUMMARY_EVERY = 10;
export const isLong = (comments: number): boolean =>
  comments > 0 && comments % SUMMARY_EVERY === 0;

/** Comments of tickets have no type among the sources, so their ticket replaces them. */
export const partsOf = ({ subject, title, text, comments }: Thread) => [
  { source: subject, text: inputOf({ title, text }) },
  ...comments.map((comment) => ({
    source:
      subject.type === "post" ? { type: "comment" as const, id: comment.id } : subject,
    text: comment.text,
  })),
];

const inputOfThread = (thread: Thread): string =>
  partsOf(thread)
    .map(({ text }) => text)
    .join("\n\n");
export const inputHashOf = (thread: Thread): string => hashOf(inputOfThread(thread));
/** Identifies the summarised version, which changes when a comment is edited. "" without comments. */
export const threadHashOf = (thread: Thread): string =>
  thread.comments.length === 0 ? "" : inputHashOf(thread).slice(0, 16);
