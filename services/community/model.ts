/** Types and rules for posts, comments and messages. */
import { type Actor, isManagerOf } from "#shared/actor";
import { revise } from "#shared/revise";
import {
  ContentRemovedError,
  IllegalContentStepError,
  ManagersOnlyError,
  NotAuthorError,
  NotPublishedError,
} from "./errors.ts";
import { checkKind, placeOfPost, type Times, timesOf } from "./notices/notices.ts";
import { content } from "./states.ts";
import { type AudienceParams, audienceOf, isPublic } from "./texts/audience.ts";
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
  /** The recipients. */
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
export type PostParams = NewPost & Times;
const fresh = (authorId: string, now: Date) => ({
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

/** @throws ManagersOnlyError, AudienceUnnamedError, AudienceNotForKindError, PublicNotForAllError, TimeOrderError */
export function newPost(
  id: string,
  asked: PostParams,
  buildingId: string,
  actor: Actor,
  now: Date,
): PostDoc {
  const { kind = "post", title, body, mentions = [], pinnedUntil } = asked;
  checkKind(kind, actor, buildingId);
  if (pinnedUntil !== undefined && !isManagerOf(actor, buildingId))
    throw new ManagersOnlyError("pin posts");
  const times = timesOf(asked, now);
  const audience = audienceOf(asked.audience, kind);
  const open = isPublic(asked.public, kind, audience);
  const text = { title, body, mentions, summary: null };
  return {
    _id: id,
    buildingId,
    kind,
    audience,
    public: open,
    ...text,
    ...fresh(actor.userId, now),
    ...times,
    // Scheduled posts are hidden, like those under review.
    status: times.publishAt ? "hidden" : "visible",
    publishedAt: now,
    place: placeOfPost(id, times.pinnedUntil !== undefined),
  };
}

export interface Text {
  body: string;
  mentions?: string[];
}

/** @throws ContentRemovedError */
export function newComment(
  id: string,
  post: PostDoc,
  asked: Text,
  actor: Actor,
  now: Date,
): CommentDoc {
  if (post.status === "removed") throw new ContentRemovedError();
  if (post.publishAt) throw new NotPublishedError();
  const { _id: postId, buildingId } = post;
  const { body, mentions = [] } = asked;
  return { _id: id, postId, buildingId, body, mentions, ...fresh(actor.userId, now) };
}

export const newMessage = (
  id: string,
  conversation: { _id: string; buildingId: string },
  to: { body: string; recipientIds: string[] },
  actor: Actor,
  now: Date,
): MessageDoc => ({
  _id: id,
  conversationId: conversation._id,
  buildingId: conversation.buildingId,
  mentions: [],
  ...to,
  ...fresh(actor.userId, now),
});

const isAuthor = (doc: ContentDoc, actor: Actor): boolean =>
  doc.authorId === actor.userId;

/** Authors can read their own texts, managers all. Others can't read texts under review. */
export const mayRead = (doc: ContentDoc, actor: Actor): boolean =>
  doc.status === "visible" ||
  (doc.status === "hidden" &&
    (isAuthor(doc, actor) || isManagerOf(actor, doc.buildingId)));

/** @throws NotAuthorError, ContentRemovedError */
export function edit<D extends ContentDoc>(
  doc: D,
  changes: Partial<D>,
  actor: Actor,
  now: Date,
): D {
  if (!isAuthor(doc, actor)) throw new NotAuthorError("edit this");
  if (doc.status === "removed") throw new ContentRemovedError();
  return revise(doc, now, { ...changes, revision: doc.revision + 1, editedAt: now });
}

/** The summary changes the post's version, but not the text's. */
export const withSummary = (post: PostDoc, summary: Summary, now: Date): PostDoc =>
  revise(post, now, { summary });

/**
 * Allowed for the author and managers; for messages, only for the sender. @throws NotAuthorError, ContentRemovedError
 */
export function remove<D extends ContentDoc>(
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
  return step(doc, "removed", now);
}

/** @throws IllegalContentStepError */
export function step<D extends ContentDoc>(doc: D, to: ContentStatus, now: Date): D {
  const legal = content.steps[doc.status];
  if (!legal.includes(to)) throw new IllegalContentStepError(doc.status, to, legal);
  return revise({ ...doc, status: to }, now);
}
