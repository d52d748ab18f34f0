/** Types and pure functions for creating, editing and removing posts, comments and messages. */
import { type Actor, isManagerOf } from "#shared/actor";
import { revise } from "#shared/revise";
import {
  ContentRemovedError,
  IllegalContentStepError,
  ManagersOnlyError,
  NotAuthorError,
  NotPublishedError,
} from "./errors.ts";
import {
  buildSortKey,
  checkMayWriteKind,
  parseSchedule,
  type ScheduleParams,
} from "./notices/notices.ts";
import { contentStates } from "./states.ts";
import { type AudienceParams, parseAudience, resolvePublic } from "./texts/audience.ts";
import type {
  ContentDoc,
  ContentStatus,
  ContentType,
  PostDoc,
  PostKind,
  Summary,
} from "./texts/content.ts";

export type {
  AttachedFile,
  ContentDoc,
  ContentStatus,
  ContentType,
  PostDoc,
} from "./texts/content.ts";

export interface CommentDoc extends ContentDoc {
  postId: string;
}
export interface MessageDoc extends ContentDoc {
  conversationId: string;
  /** The users who received the message. Participants who had left or were blocked when it was sent are not listed. */
  recipientIds: string[];
}
export interface RevisionDoc {
  _id: string;
  contentType: ContentType;
  contentId: string;
  authorId: string | null;
  revision: number;
  title: string | null;
  body: string;
  replacedAt: Date;
}

export interface NewPost {
  kind?: PostKind;
  audience?: AudienceParams;
  public?: boolean;
  title: string;
  body: string;
  mentions?: string[];
}
export type PostParams = NewPost & ScheduleParams;
const buildInitialFields = (authorId: string, now: Date) => ({
  authorId,
  revision: 1,
  editedAt: null,
  status: "visible" as const,
  approvedRevision: null,
  flagScore: 0,
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/**
 * Validates the parameters of a new post, and builds its document.
 * @throws ManagersOnlyError, AudienceUnnamedError, AudienceNotForKindError, PublicNotForAllError, TimeOrderError
 */
export function newPost(
  id: string,
  params: PostParams,
  buildingId: string,
  actor: Actor,
  now: Date,
): PostDoc {
  const { kind = "post", title, body, mentions = [], pinnedUntil } = params;
  checkMayWriteKind(kind, actor, buildingId);
  if (pinnedUntil !== undefined && !isManagerOf(actor, buildingId))
    throw new ManagersOnlyError("pin posts");
  const times = parseSchedule(params, now);
  const audience = parseAudience(params.audience, kind);
  const isPublicPost = resolvePublic(params.public, kind, audience);
  const text = { title, body, mentions, summary: null };
  return {
    _id: id,
    buildingId,
    kind,
    audience,
    public: isPublicPost,
    ...text,
    ...buildInitialFields(actor.userId, now),
    ...times,
    // A scheduled post is stored as `hidden`, so that only its author and the managers see it until it is published.
    status: times.publishAt ? "hidden" : "visible",
    publishedAt: now,
    place: buildSortKey(id, times.pinnedUntil !== undefined),
  };
}

export interface TextParams {
  body: string;
  mentions?: string[];
}

/**
 * Builds the document of a new comment on a post.
 * @throws ContentRemovedError if the post was removed
 * @throws NotPublishedError if the post is still scheduled
 */
export function newComment(
  id: string,
  post: PostDoc,
  params: TextParams,
  actor: Actor,
  now: Date,
): CommentDoc {
  if (post.status === "removed") throw new ContentRemovedError();
  if (post.publishAt) throw new NotPublishedError();
  const { _id: postId, buildingId } = post;
  const { body, mentions = [] } = params;
  return {
    _id: id,
    postId,
    buildingId,
    body,
    mentions,
    ...buildInitialFields(actor.userId, now),
  };
}

export const newMessage = (
  id: string,
  conversation: { _id: string; buildingId: string },
  fields: { body: string; recipientIds: string[] },
  actor: Actor,
  now: Date,
): MessageDoc => ({
  _id: id,
  conversationId: conversation._id,
  buildingId: conversation.buildingId,
  mentions: [],
  ...fields,
  ...buildInitialFields(actor.userId, now),
});

const isAuthor = (doc: ContentDoc, actor: Actor): boolean =>
  doc.authorId === actor.userId;

/**
 * Returns whether the text's status allows the actor to read it. A hidden text can be read only by its author and the
 * building's managers, and a removed text by nobody.
 */
export const mayRead = (doc: ContentDoc, actor: Actor): boolean =>
  doc.status === "visible" ||
  (doc.status === "hidden" &&
    (isAuthor(doc, actor) || isManagerOf(actor, doc.buildingId)));

/**
 * Applies the author's changes to a post or comment, and increases `revision`, the version of the text.
 * @throws NotAuthorError, ContentRemovedError
 */
export function editContent<D extends ContentDoc>(
  doc: D,
  changes: Partial<D>,
  actor: Actor,
  now: Date,
): D {
  if (!isAuthor(doc, actor)) throw new NotAuthorError("edit this");
  if (doc.status === "removed") throw new ContentRemovedError();
  return revise(doc, now, { ...changes, revision: doc.revision + 1, editedAt: now });
}

/**
 * Returns a copy of the post with the AI summary set. The document's `version` increases. The text's version,
 * `revision`, stays the same, because the text is unchanged.
 */
export const withSummary = (post: PostDoc, summary: Summary, now: Date): PostDoc =>
  revise(post, now, { summary });

/**
 * Returns a copy of the post, comment or message with the status `removed`. A post or comment can be removed by its
 * author or a manager, and a private message only by its sender.
 * @throws NotAuthorError, ContentRemovedError
 */
export function markRemoved<D extends ContentDoc>(
  doc: D,
  contentType: ContentType,
  actor: Actor,
  now: Date,
): D {
  const mayRemove =
    isAuthor(doc, actor) ||
    (contentType !== "message" && isManagerOf(actor, doc.buildingId));
  if (!mayRemove) throw new NotAuthorError("remove this");
  if (doc.status === "removed") throw new ContentRemovedError();
  return withStatus(doc, "removed", now);
}

/**
 * Returns a copy of the post, comment or message with the new status.
 * @throws IllegalContentStepError if the state machine doesn't allow this change of status
 */
export function withStatus<D extends ContentDoc>(
  doc: D,
  newStatus: ContentStatus,
  now: Date,
): D {
  const allowedStatuses = contentStates.steps[doc.status];
  if (!allowedStatuses.includes(newStatus))
    throw new IllegalContentStepError(doc.status, newStatus, allowedStatuses);
  return revise({ ...doc, status: newStatus }, now);
}
