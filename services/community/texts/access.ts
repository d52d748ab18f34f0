/** Loads content that the caller may see. For others it does not exist. */

import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { type Actor, belongsTo } from "#shared/actor";
import { MembersOnlyError } from "../errors.ts";
import { type ConversationDoc, isIn } from "../messages/conversations.ts";
import {
  type CommentDoc,
  type ContentDoc,
  type ContentType,
  type MessageDoc,
  mayRead,
  type PostDoc,
} from "../model.ts";
import { comments, conversations, messages, posts, viewerOf } from "../repository.ts";
import { canSee, type Viewer } from "./audience.ts";

/** @throws NotFoundError */
export async function findPost(db: Db, id: string, viewer: Viewer): Promise<PostDoc> {
  const post = await posts(db).findOne({ _id: id });
  if (!post || !canSee(viewer, post)) throw new NotFoundError("The post");
  return post;
}

export interface CommentOfPost {
  comment: CommentDoc;
  post: PostDoc;
}

/** Also returns placeholders. @throws NotFoundError */
export async function findComment(
  db: Db,
  id: string,
  viewer: Viewer,
): Promise<CommentOfPost> {
  const comment = await comments(db).findOne({ _id: id });
  const post = comment && (await posts(db).findOne({ _id: comment.postId }));
  if (!post || !canSee(viewer, post)) throw new NotFoundError("The comment");
  return { comment, post };
}

/** The caller must be a participant and still belong to the building. @throws NotFoundError */
export async function findConversation(
  db: Db,
  id: string,
  actor: Actor,
): Promise<ConversationDoc> {
  const found = await conversations(db).findOne({ _id: id });
  if (!found || !isIn(found, actor.userId) || !can(actor, "visit", found.buildingId))
    throw new NotFoundError("The conversation");
  return found;
}

/** The caller must have sent or received it. @throws NotFoundError */
export async function findMessage(db: Db, id: string, actor: Actor): Promise<MessageDoc> {
  const message = await messages(db).findOne({ _id: id });
  const concerns =
    message &&
    (message.authorId === actor.userId || message.recipientIds.includes(actor.userId));
  if (!message || !concerns) throw new NotFoundError("The message");
  await findConversation(db, message.conversationId, actor).catch(() => {
    throw new NotFoundError("The message");
  });
  return message;
}

/** Returns content on which the caller may act. @throws NotFoundError, MembersOnlyError */
export async function findContent(
  db: Db,
  contentType: ContentType,
  id: string,
  actor: Actor,
  call: Call,
): Promise<ContentDoc> {
  if (contentType === "message") return findMessage(db, id, actor);
  const viewer = await viewerOf(db, actor, call);
  const doc =
    contentType === "post"
      ? await findPost(db, id, viewer)
      : (await findComment(db, id, viewer)).comment;
  if (!belongsTo(actor, doc.buildingId)) throw new MembersOnlyError("do this");
  if (doc.status === "hidden" && !mayRead(doc, actor))
    throw new NotFoundError(`The ${contentType}`);
  return doc;
}
