/**
 * Pure functions for moderation. Members report a text with flags, and a case collects the reports for a moderator's
 * decision. This file defines the weight of a report, when a text is hidden automatically, and what each decision does.
 */
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { CaseDecidedError } from "../errors.ts";
import type { ContentDoc, ContentStatus, ContentType, PostDoc } from "../model.ts";
import { CaseSchema, FlagSchema } from "../schemas.ts";
import type { caseStates, flagStates } from "../states.ts";

export type FlagReason =
  | "spam"
  | "off_topic"
  | "harassment"
  | "hate"
  | "violence"
  | "sexual"
  | "private_data"
  | "other";
export type FlagStatus = StateOf<typeof flagStates>;
export type CaseStatus = StateOf<typeof caseStates>;
export type Decision = Exclude<CaseStatus, "pending">;
export type CaseSource = "flags" | "ai" | "revision";

export interface ContentRef {
  contentType: ContentType;
  contentId: string;
}
export interface FlagDoc extends ResourceDoc, ContentRef {
  buildingId: string;
  /** The user who made the report, or null if that user has deleted their account. */
  reporterId: string | null;
  reason: FlagReason;
  note: string | null;
  weight: number;
  status: FlagStatus;
  /**
   * The key `{reporterId}/{contentType}/{contentId}`, which is set only while the report is open. A unique index on it
   * prevents a user from having two open reports about the same text.
   */
  open?: string;
}
export interface CaseDoc extends ResourceDoc, ContentRef {
  buildingId: string;
  revision: number;
  source: CaseSource;
  status: CaseStatus;
  score: number;
  reasons: string[];
  decidedBy: string | null;
  /** The moderator's note for the other managers. */
  note: string | null;
  noteForAuthor?: string;
  /** The user who may read `noteForAuthor`. Both fields are erased when this user deletes their account. */
  authorId?: string;
  /**
   * The files that the sender has deleted from the reported message. They are kept so that moderators can see them
   * until the case is decided.
   */
  keptFileIds?: string[];
  /**
   * The key `{contentType}/{contentId}`, which is set only while the case is pending. A unique index on it prevents two
   * pending cases for the same text.
   */
  open?: string;
}

const REASON_WEIGHTS: Readonly<Record<FlagReason, number>> = {
  spam: 1,
  off_topic: 1,
  other: 1,
  harassment: 2,
  sexual: 2,
  private_data: 2,
  hate: 3,
  violence: 3,
};
/**
 * When the weights of a text's open reports add up to this score, the text is hidden until a moderator decides.
 * Announcements, emergencies and approved texts stay visible.
 */
export const AUTO_HIDE_SCORE = 5;

export interface Reporter {
  /** Whether the reporter is staff or a manager of the building. Reports by these people have double weight. */
  isStaff: boolean;
  /** The number of the reporter's earlier reports that moderators found justified. */
  upheld: number;
  dismissed: number;
}

/**
 * Returns the weight of a report, which depends on its reason and its reporter. Reports by staff count double. Anybody
 * else's report counts half if at least three of their earlier reports were dismissed, and more were dismissed than
 * upheld.
 */
export function computeFlagWeight(
  reason: FlagReason,
  { isStaff, upheld, dismissed }: Reporter,
): number {
  const isUnreliable = dismissed >= 3 && dismissed > upheld;
  return REASON_WEIGHTS[reason] * (isStaff ? 2 : isUnreliable ? 0.5 : 1);
}

/**
 * Returns whether a visible text may be hidden without a moderator. Announcements and emergencies may not, and neither
 * may a text whose current revision a moderator has approved.
 */
export function mayHideAutomatically(doc: ContentDoc): boolean {
  const { kind = "post" } = doc as Partial<PostDoc>;
  return (
    kind === "post" && doc.status === "visible" && doc.approvedRevision !== doc.revision
  );
}

export const buildCaseKey = ({ contentType, contentId }: ContentRef): string =>
  `${contentType}/${contentId}`;
export const buildFlagKey = (reporterId: string, subject: ContentRef): string =>
  `${reporterId}/${buildCaseKey(subject)}`;

export interface ReviewRequest {
  source: CaseSource;
  reasons: readonly string[];
  /** True if the content should be hidden at once, whatever the score of its reports. */
  shouldHide?: boolean;
}

export function newCase(
  id: string,
  subject: ContentRef,
  doc: ContentDoc,
  { source, reasons }: ReviewRequest,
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
    open: buildCaseKey(subject),
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
}

/**
 * Returns a copy of a pending moderation case with further reasons, and with the text's current revision and score. The
 * case's version increases. So a moderator who has seen only the old version, and sends it in `If-Match`, can't decide
 * the case.
 */
export const updateCase = (
  storedCase: CaseDoc,
  doc: ContentDoc,
  reasons: readonly string[],
  now: Date,
): CaseDoc =>
  revise(storedCase, now, {
    revision: doc.revision,
    score: doc.flagScore,
    reasons: [...new Set([...storedCase.reasons, ...reasons])],
  });

/**
 * Returns a copy of the moderation case in which the moderator's decision is recorded.
 * @throws CaseDecidedError if the case has already been decided
 */
export function decide(
  storedCase: CaseDoc,
  decision: Decision,
  decider: { actorId: string; note?: string | undefined },
  now: Date,
): CaseDoc {
  if (storedCase.status !== "pending") throw new CaseDecidedError(storedCase.status);
  const { open: _, ...rest } = storedCase;
  return revise(rest, now, {
    status: decision,
    decidedBy: decider.actorId,
    note: decider.note ?? null,
  });
}

/** For each decision of a moderator, the new status of the content and the new status of its open reports. */
export const DECISION_OUTCOMES: Readonly<
  Record<Decision, { content: ContentStatus; flags: FlagStatus }>
> = {
  approved: { content: "visible", flags: "dismissed" },
  rejected: { content: "hidden", flags: "upheld" },
  removed: { content: "removed", flags: "upheld" },
};

export const viewCase = viewOf(CaseSchema);
export const viewFlag = viewOf(FlagSchema);
