/** Functions that build the community service's events and add them to the transaction's outbox. */

import type { Tx } from "#backbone";
import { aggregateOf } from "#shared/fields";
import type {
  CommentDoc,
  ContentDoc,
  ContentType,
  MessageDoc,
  PostDoc,
} from "./model.ts";
import type { CaseDoc, FlagDoc } from "./moderation/moderation.ts";
import { computeUndoDeadline } from "./notices/notices.ts";
import { type PeopleById, viewAuthor } from "./people/people.ts";
import type { SilenceDoc } from "./writing-limits/limit-rules.ts";

type CommunityTx = Tx<"community">;
type Change = "created" | "updated";

export function publishSilence(
  tx: CommunityTx,
  { buildingId, userId, until, reason }: SilenceDoc,
): void {
  const payload = { buildingId, userId, until: until.toISOString(), reason };
  tx.publish("silence.created", payload, { aggregateId: userId });
}

/** Publishes `post.expired`, which removes the post from the search. The post can still be opened by its id. */
export function publishExpired(tx: CommunityTx, post: PostDoc): void {
  const { _id: postId, buildingId, version } = post;
  tx.publish("post.expired", { postId, buildingId, version }, aggregateOf(post));
}

export function publishPost(
  tx: CommunityTx,
  change: Change,
  post: PostDoc,
  authorId: string,
): void {
  const {
    _id: postId,
    buildingId,
    kind,
    audience,
    public: isPublic,
    title,
    body,
    mentions,
    revision,
    version,
  } = post;
  const text = { title, body, mentions, revision, version };
  const undoDeadline = change === "created" ? computeUndoDeadline(post) : null;
  const postFields = { postId, buildingId, authorId, kind, audience, public: isPublic };
  const batchField = post.batchId !== undefined && { batchId: post.batchId };
  tx.publish(
    `post.${change}`,
    {
      ...postFields,
      ...text,
      ...batchField,
      ...(post.expiresAt && { expiresAt: post.expiresAt.toISOString() }),
      ...(undoDeadline && { undoUntil: undoDeadline.toISOString() }),
    },
    aggregateOf(post),
  );
}

export function publishComment(
  tx: CommunityTx,
  change: Change,
  comment: CommentDoc,
  post: PostDoc,
  authorId: string,
  people: PeopleById,
): void {
  const {
    _id: commentId,
    postId,
    buildingId,
    body,
    mentions,
    revision,
    version,
  } = comment;
  // `viewAuthor` gives a null id if the post's author has left the building. That author can't read the comment, and so
  // must not be notified of it.
  const parentPostFields = {
    postAuthorId: viewAuthor(post, people).authorId,
    postTitle: post.title,
  };
  const text = { body, mentions, revision, version };
  tx.publish(
    `comment.${change}`,
    { commentId, postId, buildingId, authorId, ...parentPostFields, ...text },
    aggregateOf(comment),
  );
}

/** Publishes `mention.created`, which notifies the users who are mentioned in a post or comment. */
export function publishMentions(
  tx: CommunityTx,
  doc: PostDoc | CommentDoc,
  post: PostDoc,
  authorId: string,
  userIds: string[],
): void {
  if (userIds.length === 0) return;
  const contentType = doc === post ? ("post" as const) : ("comment" as const);
  const postFields = {
    postId: post._id,
    buildingId: post.buildingId,
    postTitle: post.title,
  };
  tx.publish(
    "mention.created",
    { contentType, contentId: doc._id, ...postFields, authorId, userIds },
    aggregateOf(doc),
  );
}

export function publishStatus(
  tx: CommunityTx,
  contentType: ContentType,
  before: ContentDoc,
  after: ContentDoc,
  actorId: string,
  noteForAuthor?: string,
): void {
  const { buildingId, authorId, revision, version } = after;
  const statusChange = {
    buildingId,
    authorId,
    from: before.status,
    to: after.status,
    actorId,
    ...(noteForAuthor && { noteForAuthor }),
    revision,
    version,
  };
  if (contentType === "post") {
    const { _id: postId, kind, title, publishAt } = after as PostDoc;
    // A post with `publishAt` is still scheduled. Other services don't know of the post yet, so they need no event.
    if (publishAt) return;
    tx.publish(
      "post.status_changed",
      { postId, kind, title, ...statusChange },
      aggregateOf(after),
    );
  }
  if (contentType === "comment") {
    const { _id: commentId, postId } = after as CommentDoc;
    tx.publish(
      "comment.status_changed",
      { commentId, postId, ...statusChange },
      aggregateOf(after),
    );
  }
  if (contentType === "message") {
    const { _id: messageId, conversationId } = after as MessageDoc;
    tx.publish(
      "message.status_changed",
      { messageId, conversationId, ...statusChange },
      aggregateOf(after),
    );
  }
}

export function publishMessage(
  tx: CommunityTx,
  message: MessageDoc,
  senderId: string,
): void {
  const { _id: messageId, conversationId, buildingId, recipientIds, body } = message;
  tx.publish(
    "message.sent",
    { messageId, conversationId, buildingId, senderId, recipientIds, body },
    aggregateOf(message),
  );
}

export function publishFlag(
  tx: CommunityTx,
  flag: FlagDoc,
  reporterId: string,
  score: number,
): void {
  const { contentType, contentId, buildingId, reason } = flag;
  tx.publish(
    "content.flagged",
    { contentType, contentId, buildingId, reporterId, reason, score },
    { aggregateId: contentId },
  );
}

export function publishCase(tx: CommunityTx, doc: CaseDoc): void {
  const { _id: caseId, contentType, contentId, buildingId, source, score } = doc;
  tx.publish(
    "moderation_case.created",
    { caseId, contentType, contentId, buildingId, source, score },
    { aggregateId: caseId, aggregateVersion: doc.version },
  );
}
