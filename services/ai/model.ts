/**
 * The types of the stored AI results (moderation, triage and summaries), and the functions that build them and convert
 * them for the API.
 */
import { createHash } from "node:crypto";
import { UUID } from "#backbone/basics";
import type { Moderation, Triage } from "./provider.ts";
import type { Subject } from "./subject.ts";

/** Identifies a text that is moderated: a ticket, post, comment or message, or a listing or review in the marketplace. */
export interface ModeratedSubject {
  type: Subject["type"] | "listing" | "review";
  id: string;
}
/**
 * Returns whether a text can be summarised or be the source of a summary. This holds for all texts except the
 * marketplace's listings and reviews.
 */
export const canBeSummarySource = (subject: ModeratedSubject): subject is Subject =>
  subject.type !== "listing" && subject.type !== "review";

/** A text to analyse. Its building and author determine who may see the results. */
export interface TextToAnalyse {
  subject: ModeratedSubject;
  revision: number;
  buildingId: string;
  /** The author's user id, or null if their account has been deleted. */
  authorId: string | null;
  title: string;
  text: string;
  /**
   * For a ticket, the time at which this text was written. If it is absent, no event is published for a danger that is
   * found in the text.
   */
  writtenAt?: string;
}
export type Task = "moderation" | "triage" | "summary";

export interface ResultDoc {
  /**
   * The id has the form `{type}/{id}/{revision}/{task}`, so each revision of a text has one result per task. For a
   * summary that includes comments, a hash of the text and the comments is appended.
   */
  _id: string;
  subject: ModeratedSubject;
  revision: number;
  buildingId: string;
  /** The user id of the text's author, or null if their account has been deleted. */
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

export const buildRevisionKey = ({
  subject,
  revision,
}: Pick<TextToAnalyse, "subject" | "revision">): string =>
  `${subject.type}/${subject.id}/${revision}`;

export const buildInput = ({
  title,
  text,
}: Pick<TextToAnalyse, "title" | "text">): string =>
  title === "" ? text : `${title}\n\n${text}`;
export const hashInput = (input: string): string =>
  createHash("sha256").update(input).digest("hex");

export const buildResultId = (
  target: Pick<TextToAnalyse, "subject" | "revision">,
  task: Task,
  threadHash = "",
): string =>
  `${buildRevisionKey(target)}/${task}${threadHash === "" ? "" : `/${threadHash}`}`;

/** Matches the id of a result, such as `post/<uuid>/1/moderation`. */
export const RESULT_ID = new RegExp(`^[a-z]+/${UUID}/\\d+/[a-z]+(?:/[0-9a-f]+)?$`);

export type Findings = Partial<
  Pick<ResultDoc, "moderation" | "triage" | "summary" | "sources">
>;
export type Provenance = Pick<ResultDoc, "provider" | "model" | "inputHash">;
export type SubjectInfo = Pick<
  ResultDoc,
  "subject" | "revision" | "buildingId" | "authorId"
>;

/**
 * Builds the document that stores one task's result for a text.
 * @param threadHash for a summary that includes comments, the hash of the text and the comments; otherwise ""
 */
export function resultDoc(
  { subject, revision, buildingId, authorId }: SubjectInfo,
  task: Task,
  findings: Findings,
  provenance: Provenance,
  now: Date,
  threadHash = "",
): ResultDoc {
  const emptyFindings = { moderation: null, triage: null, summary: null, sources: [] };
  const baseFields = { subject, revision, buildingId, authorId, task };
  const _id = buildResultId({ subject, revision }, task, threadHash);
  return {
    _id,
    ...baseFields,
    ...emptyFindings,
    ...findings,
    ...provenance,
    createdAt: now,
  };
}

/** A suggested category with a lower confidence is marked as a guess (`sure: false`). */
const MIN_SURE_CONFIDENCE = 0.6;
export const isSure = ({ confidence }: { confidence: number }): boolean =>
  confidence >= MIN_SURE_CONFIDENCE;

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
export interface Thread extends SubjectInfo {
  subject: Subject;
  title: string;
  text: string;
  comments: { id: string; authorId: string | null; text: string }[];
  /** The user ids of everybody who wrote the text or one of its comments. */
  people: string[];
}

/** A post is summarised automatically each time it has received this many more comments. */
const SUMMARY_EVERY = 10;
export const isSummaryDue = (commentCount: number): boolean =>
  commentCount > 0 && commentCount % SUMMARY_EVERY === 0;

/**
 * Returns the text and the comments of a thread, each with the source that a summary cites for it. There is no source
 * type for a ticket's comment, so the ticket itself is cited instead.
 */
export const listParts = ({ subject, title, text, comments }: Thread) => [
  { source: subject, text: buildInput({ title, text }) },
  ...comments.map((comment) => ({
    source:
      subject.type === "post" ? { type: "comment" as const, id: comment.id } : subject,
    text: comment.text,
  })),
];

const buildThreadInput = (thread: Thread): string =>
  listParts(thread)
    .map(({ text }) => text)
    .join("\n\n");
export const hashThreadInput = (thread: Thread): string =>
  hashInput(buildThreadInput(thread));
/**
 * Returns a short hash that identifies the summarised version of a thread. It changes when a comment is added or
 * edited. Returns "" if the thread has no comments.
 */
export const computeThreadHash = (thread: Thread): string =>
  thread.comments.length === 0 ? "" : hashThreadInput(thread).slice(0, 16);
