/** Events of community. */
import Type from "typebox";
import { event } from "#shared/contract";
import { described, Id, nullable, oneOf, Time } from "#shared/fields";
import {
  AudienceSchema,
  CaseSourceSchema,
  ContentStatusSchema,
  ContentTypeSchema,
  FlagReasonSchema,
  PostKindSchema,
} from "./schemas.ts";

const version = Type.Integer({
  description: "Version of the post or comment after the change.",
});
const revision = Type.Integer({
  description: "Version of the text. Every edit increases it.",
});
const mentions = Type.Array(Id, {
  description: "Mentioned members. `mention.created` notifies them.",
});
const post = { postId: Id, buildingId: Id };
const postText = {
  ...post,
  authorId: Id,
  kind: PostKindSchema,
  audience: AudienceSchema,
  public: Type.Boolean(),
  title: Type.String(),
  body: Type.String(),
  mentions,
  revision,
  version,
  expiresAt: Type.Optional(described(Time, "Nothing about it need be sent later.")),
  undoUntil: Type.Optional(
    described(
      Time,
      "The author can withdraw the post until then, so nothing may be sent earlier.",
    ),
  ),
  batchId: Type.Optional(
    described(
      Id,
      "Shared by the posts of an announcement to several buildings. Somebody who belongs to several of them is notified once.",
    ),
  ),
};
const commentText = {
  commentId: Id,
  ...post,
  authorId: Id,
  /** Author of the post. null: a former resident. */
  postAuthorId: nullable(Id),
  postTitle: Type.String(),
  body: Type.String(),
  mentions,
  revision,
  version,
};
const statusStep = {
  /** null: a former resident. */
  authorId: nullable(Id),
  from: ContentStatusSchema,
  to: ContentStatusSchema,
  /** A person, or an automatic decision: `system:flags`, `system:ai`. */
  actorId: Type.String(),
  revision,
  version,
};
/** The text stays in the building; its copies in events are erased. */
const postIsOf = {
  personal: { of: "authorId" as const, blank: { title: "", body: "", mentions: [] } },
};
const commentIsOf = {
  personal: { of: "authorId" as const, blank: { body: "", mentions: [] } },
};

export const events = {
  "post.created": event(postText, postIsOf),
  "post.updated": event(postText, postIsOf),
  "post.status_changed": event(
    { ...post, kind: PostKindSchema, title: Type.String(), ...statusStep },
    {
      personal: { of: "authorId", blank: { title: "" } },
    },
  ),
  /** The post leaves the feed and the search, but can still be opened by its id. */
  "post.expired": event({ ...post, version }),
  "comment.created": event(commentText, commentIsOf),
  "comment.updated": event(commentText, commentIsOf),
  "comment.status_changed": event({ commentId: Id, ...post, ...statusStep }),
  "message.sent": event(
    {
      messageId: Id,
      conversationId: Id,
      buildingId: Id,
      senderId: Id,
      recipientIds: Type.Array(Id),
      body: Type.String(),
    },
    { personal: { of: "senderId", blank: { body: "" } } },
  ),
  "message.status_changed": event({
    messageId: Id,
    conversationId: Id,
    buildingId: Id,
    ...statusStep,
  }),
  "content.flagged": event({
    contentType: ContentTypeSchema,
    contentId: Id,
    buildingId: Id,
    reporterId: Id,
    reason: FlagReasonSchema,
    score: Type.Number({
      description: "Sum of all open reports of the content, including this one.",
    }),
  }),
  "mention.created": event({
    contentType: oneOf("post", "comment"),
    contentId: Id,
    ...post,
    postTitle: Type.String(),
    authorId: Id,
    userIds: Type.Array(Id, {
      description:
        "Mentioned members who may read the text and have not blocked the author or been blocked.",
    }),
  }),
  /** The member may not write in the building until then. */
  "silence.created": event(
    { buildingId: Id, userId: Id, until: Time, reason: Type.String() },
    {
      personal: { of: "userId", blank: { reason: "" } },
    },
  ),
  "moderation_case.created": event({
    caseId: Id,
    contentType: ContentTypeSchema,
    contentId: Id,
    buildingId: Id,
    source: CaseSourceSchema,
    score: Type.Number(),
  }),
};
