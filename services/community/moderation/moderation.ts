/** Rules for reports and cases: weights, automatic hiding, and the effects of decisions. */
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { CaseDecidedError } from "../errors.ts";
import type { ContentDoc, ContentStatus, ContentType, PostDoc } from "../model.ts";
import { CaseSchema, FlagSchema } from "../schemas.ts";
import { type flag, moderationCase } from "../states.ts";

export type FlagReason =
  | "spam"
  | "off_topic"
  | "harassment"
  | "hate"
  | "violence"
  | "sexual"
  | "private_data"
  | "other";
export type FlagStatus = StateOf<typeof flag>;
export type CaseStatus = StateOf<typeof moderationCase>;
export type Decision = Exclude<CaseStatus, "pending">;
export type CaseSource = "flags" | "ai" | "revision";

export interface Subject {
  contentType: ContentType;
  contentId: string;
}
export interface FlagDoc extends ResourceDoc, Subject {
  buildingId: string;
  /** null: a former resident. */
  reporterId: string | null;
  reason: FlagReason;
  note: string | null;
  weight: number;
  status: FlagStatus;
  /** `{reporterId}/{contentType}/{contentId}` with a unique index, while the report is open. */
  open?: string;
}
export interface CaseDoc extends ResourceDoc, Subject {
  buildingId: string;
  revision: number;
  source: CaseSource;
  status: CaseStatus;
  score: number;
  reasons: string[];
  decidedBy: string | null;
  note: string | null;
  /** Files that the sender has deleted from the message. Moderators see them until they decide. */
  keptFileIds?: string[];
  /** `{contentType}/{contentId}` with a unique index, while the case is pending. */
  open?: string;
}

const WEIGHTS: Readonly<Record<FlagReason, number>> = {
  spam: 1,
  off_topic: 1,
  other: 1,
  harassment: 2,
  sexual: 2,
  private_data: 2,
  hate: 3,
  violence: 3,
};
/** Content with this score is hidden until it has been reviewed. */
export const HIDE_AT = 5;

export interface Reporter {
  /** Staff and managers count double. */
  isStaff: boolean;
  /** Number of the reporter's earlier reports that were justified. */
  upheld: number;
  dismissed: number;
}

/** Reports of people who were mostly wrong count half. */
export function weightOf(
  reason: FlagReason,
  { isStaff, upheld, dismissed }: Reporter,
): number {
  const unreliable = dismissed >= 3 && dismissed > upheld;
  return WEIGHTS[reason] * (isStaff ? 2 : unreliable ? 0.5 : 1);
}

/** Managers' notices and texts approved by a moderator are never hidden automatically. */
export function mayHide(doc: ContentDoc): boolean {
  const { kind = "post" } = doc as Partial<PostDoc>;
  return (
    kind === "post" && doc.status === "visible" && doc.approvedRevision !== doc.revision
  );
}

export const caseKey = ({ contentType, contentId }: Subject): string =>
  `${contentType}/${contentId}`;
export const flagKey = (reporterId: string, subject: Subject): string =>
  `${reporterId}/${caseKey(subject)}`;

export interface Suspicion {
  source: CaseSource;
  reasons: readonly string[];
  /** Enough by itself to hide the content. */
  hides?: boolean;
}

export function newCase(
  id: string,
  subject: Subject,
  doc: ContentDoc,
  { source, reasons }: Suspicion,
  now: Date,
): CaseDoc {
  return {
    _id: id,
    ...subject,
    buildingId: doc.buildingId,
    revision: doc.revision,
    source,
    status: "pending",
    score: doc.flagScore,
    reasons: [...reasons],
    decidedBy: null,
    note: null,
    open: caseKey(subject),
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

/**
 * Adds a reason or a new text version. This increases the case's version, so a moderator must read it again before
 * deciding.
 */
export const moreOf = (
  old: CaseDoc,
  doc: ContentDoc,
  reasons: readonly string[],
  now: Date,
): CaseDoc =>
  revise(old, now, {
    revision: doc.revision,
    score: doc.flagScore,
    reasons: [...new Set([...old.reasons, ...reasons])],
  });

/** @throws CaseDecidedError */
export function decide(
  old: CaseDoc,
  decision: Decision,
  by: { actorId: string; note?: string | undefined },
  now: Date,
): CaseDoc {
  if (!moderationCase.steps[old.status].includes(decision))
    throw new CaseDecidedError(old.status);
  const { open: _, ...rest } = old;
  return revise(rest, now, {
    status: decision,
    decidedBy: by.actorId,
    note: by.note ?? null,
  });
}

/** The effect of a decision on the content and its reports. */
export const OUTCOMES: Readonly<
  Record<Decision, { content: ContentStatus; flags: FlagStatus }>
> = {
  approved: { content: "visible", flags: "dismissed" },
  rejected: { content: "hidden", flags: "upheld" },
  removed: { content: "removed", flags: "upheld" },
};

export const viewCase = viewOf(CaseSchema);
export const viewFlag = viewOf(FlagSchema);
