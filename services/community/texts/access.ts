/**
 * Loads posts, comments, conversations and messages for a caller. If the caller may not see an item, these functions
 * throw `NotFoundError`, so that the response doesn't reveal that the item exists.
 */

import type { Db } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { can } from "#shared/access/rights";
import { type Actor, belongsTo } from "#shared/actor";
import { MembersOnlyError } from "../errors.ts";
import { type ConversationDoc, isParticipant } from "../messages/conversations.ts";
import {
  type CommentDoc,
  type ContentDoc,
  type ContentType,
  type MessageDoc,
  mayRead,
  type PostDoc,
} from "../model.ts";
import { comments, conversations, loadViewer, messages, posts } from "../repository.ts";
import { canSee, type Viewer } from "./audience.ts";

/**
 * Loads a post that the viewer may see.
 * @throws NotFoundError if the post doesn't exist, or the viewer may not see it
 */
export async function findPost(db: Db, id: string, viewer: Viewer): Promise<PostDoc> {
  const post = await posts(db).findOne({ _id: id });
  if (!post || !canSee(viewer, post)) throw new NotFoundError("The post");
  return post;
}

export interface CommentWithPost {
  comment: CommentDoc;
  post: PostDoc;
}

/**
 * Loads a comment with its post. Hidden and removed comments are returned too, so check the status before showing the
 * text.
 * @throws NotFoundError if the comment doesn't exist, or the viewer may not see its post
 */
export async function findComment(
  db: Db,
  id: string,
  viewer: Viewer,
): Promise<CommentWithPost> {
  const comment = await comments(db).findOne({ _id: id });
  const post = comment && (await posts(db).findOne({ _id: comment.postId }));
  if (!post || !canSee(viewer, post)) throw new NotFoundError("The comment");
  return { comment, post };
}

/**
 * Loads a conversation in which the caller takes part.
 * @throws NotFoundError if the caller is not a participant, or has left the building
 */
export async function findConversation(
  db: Db,
  id: string,
  actor: Actor,
): Promise<ConversationDoc> {
  const conversation = await conversations(db).findOne({ _id: id });
  if (
    !conversation ||
    !isParticipant(conversation, actor.userId) ||
    !can(actor, "visit", conversation.buildingId)
  )
    throw new NotFoundError("The conversation");
  return conversation;
}

/**
 * Loads a message that the caller has sent or received.
 * @throws NotFoundError for any other message, or if the caller has left the conversation
 */
export async function findMessage(db: Db, id: string, actor: Actor): Promise<MessageDoc> {
  const message = await messages(db).findOne({ _id: id });
  const isSenderOrRecipient =
    message &&
    (message.authorId === actor.userId || message.recipientIds.includes(actor.userId));
  if (!message || !isSenderOrRecipient) throw new NotFoundError("The message");
  await findConversation(db, message.conversationId, actor).catch(() => {
    throw new NotFoundError("The message");
  });
  return message;
}

/**
 * Loads a post, comment or message that the caller wants to act on, for example to report or remove it.
 * @throws NotFoundError if the caller may not see it
 * @throws MembersOnlyError for a post or comment, if the caller is not a verified resident or staff of the building
 */
export async function findContent(
  db: Db,
  contentType: ContentType,
  id: string,
  actor: Actor,
  call: Call,
): Promise<ContentDoc> {
  if (contentType === "message") return findMessage(db, id, actor);
  const viewer = await loadViewer(db, actor, call);
  const doc =
    contentType === "post"
      ? await findPost(db, id, viewer)
      : (await findComment(db, id, viewer)).comment;
  if (!belongsTo(actor, doc.buildingId)) throw new MembersOnlyError("do this");
  if (doc.status === "hidden" && !mayRead(doc, actor))
    throw new NotFoundError(`The ${contentType}`);
  return doc;
}
