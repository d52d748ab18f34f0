/** Declares the events that the community service publishes, with their schemas. */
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
  description:
    "The ids of the members who are mentioned in the text. A separate event, `mention.created`, causes their notification.",
});
const postIds = { postId: Id, buildingId: Id };
const postFields = {
  ...postIds,
  authorId: Id,
  kind: PostKindSchema,
  audience: AudienceSchema,
  public: Type.Boolean(),
  title: Type.String(),
  body: Type.String(),
  mentions,
  revision,
  version,
  expiresAt: Type.Optional(
    described(
      Time,
      "When the post expires. No notification about the post needs to be sent after this time.",
    ),
  ),
  undoUntil: Type.Optional(
    described(
      Time,
      "The author can withdraw the post until this time, so no e-mail or push message about the post may be sent earlier.",
    ),
  ),
  batchId: Type.Optional(
    described(
      Id,
      "The id that all posts of an announcement to several buildings share. A person who belongs to several of these buildings is notified only once.",
    ),
  ),
};
const commentFields = {
  commentId: Id,
  ...postIds,
  authorId: Id,
  /** The author of the post that was commented on, or null if that author has left the building. */
  postAuthorId: nullable(Id),
  postTitle: Type.String(),
  body: Type.String(),
  mentions,
  revision,
  version,
};
const statusChangeFields = {
  /** The author of the text, or null if the author has deleted their account. */
  authorId: nullable(Id),
  from: ContentStatusSchema,
  /** If a moderator rejects a text that is hidden already, both `from` and `to` are `hidden`. */
  to: ContentStatusSchema,
  /** Who changed the status: a user's id, or `system:flags` or `system:ai` if the text was hidden automatically. */
  actorId: Type.String(),
  noteForAuthor: Type.Optional(Type.String()),
  revision,
  version,
};
/**
 * Declares which fields of the stored copies of a post's events are blanked when the author deletes their account. Only
 * the events are affected: the post itself stays readable in the building.
 */
const postErasure = {
  personal: { of: "authorId" as const, blank: { title: "", body: "", mentions: [] } },
};
const commentErasure = {
  personal: { of: "authorId" as const, blank: { body: "", mentions: [] } },
};
const noteErasure = {
  personal: { of: "authorId" as const, blank: { noteForAuthor: "" } },
};

export const events = {
  "post.created": event(postFields, postErasure),
  "post.updated": event(postFields, postErasure),
  "post.status_changed": event(
    { ...postIds, kind: PostKindSchema, title: Type.String(), ...statusChangeFields },
    {
      personal: { of: "authorId", blank: { title: "", noteForAuthor: "" } },
    },
  ),
  /** Published when a post expires. The post leaves the feed and the search, but can still be opened by its id. */
  "post.expired": event({ ...postIds, version }),
  "comment.created": event(commentFields, commentErasure),
  "comment.updated": event(commentFields, commentErasure),
  "comment.status_changed": event(
    { commentId: Id, ...postIds, ...statusChangeFields },
    noteErasure,
  ),
  "message.sent": event(
    {
      messageId: Id,
      conversationId: Id,
      buildingId: Id,
      senderId: Id,
      recipientIds: Type.Array(Id),
      body: Type.String(),
    },
    { personal: { of: "senderId", blank: { body: "" }, confidential: true } },
  ),
  "message.status_changed": event(
    {
      messageId: Id,
      conversationId: Id,
      buildingId: Id,
      ...statusChangeFields,
    },
    noteErasure,
  ),
  "content.flagged": event({
    contentType: ContentTypeSchema,
    contentId: Id,
    buildingId: Id,
    reporterId: Id,
    reason: FlagReasonSchema,
    score: Type.Number({
      description:
        "The sum of the weights of all open reports about the content, including this report.",
    }),
  }),
  "mention.created": event(
    {
      contentType: oneOf("post", "comment"),
      contentId: Id,
      ...postIds,
      postTitle: Type.String(),
      authorId: Id,
      userIds: Type.Array(Id, {
        description:
          "The members to notify: those who are mentioned and may read the text. Members who have blocked the author, or whom the author has blocked, are left out.",
      }),
    },
    { personal: { of: "authorId", blank: { postTitle: "" } } },
  ),
  /** Published when a manager silences a member, who may then not write in the building before `until`. */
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
