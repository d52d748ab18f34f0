/** The schemas that the community service's responses and events use. */

import Type from "typebox";
import { described, Id, nullable, oneOf, resource, Time } from "#shared/fields";
import { CoverUrl } from "#shared/files/file-links";
import { FilesSchema } from "./files/contract.ts";

export const PostKindSchema = oneOf("post", "announcement", "emergency");
export const ContentStatusSchema = oneOf("visible", "hidden", "removed");
export const ContentTypeSchema = oneOf("post", "comment", "message");
export const AudienceRoleSchema = oneOf("resident", "staff", "manager", "provider");
export const FlagReasonSchema = oneOf(
  ...([
    "spam",
    "off_topic",
    "harassment",
    "hate",
    "violence",
    "sexual",
    "private_data",
    "other",
  ] as const),
);
export const CaseStatusSchema = oneOf("pending", "approved", "rejected", "removed");
export const CaseSourceSchema = oneOf("flags", "ai", "revision");

/** Who can see a post: everybody in the building, the residents of some units, or people with some roles. */
export const AudienceSchema = Type.Object({
  type: oneOf("building", "unit", "role"),
  unitIds: Type.Array(Id),
  roles: Type.Array(AudienceRoleSchema),
  floors: Type.Optional(
    Type.Array(Type.Integer(), {
      description:
        "The floors that the author chose. `unitIds` lists the units that matched.",
    }),
  ),
  sections: Type.Optional(
    Type.Array(Type.String(), {
      description:
        "The beginnings of unit names that the author chose, such as `B` for `B 2.01`. `unitIds` lists the units that matched.",
    }),
  ),
});

/**
 * The author of a post or comment. After the author has left the building, `authorId` is null and `authorName` is
 * "Former resident".
 */
const authorFields = { authorId: nullable(Id), authorName: Type.String() };
const TextOrNull = nullable(
  Type.String({
    description:
      "Plain text as the author wrote it, never HTML. It is null if the text was removed, or is hidden from the caller.",
  }),
);
const textFields = {
  mentions: Type.Array(Id),
  revision: Type.Integer({
    description: "The version of the text. It starts at 1, and every edit increases it.",
  }),
  editedAt: nullable(Time),
  status: ContentStatusSchema,
  review: Type.Optional(
    Type.Object(
      { caseId: Id, status: CaseStatusSchema, noteForAuthor: nullable(Type.String()) },
      {
        description:
          "The newest moderation case of a hidden text: `pending` until a manager decides, and then `rejected`. Only in `GET /posts/{id}` and in lists of comments, for the author and the managers.",
      },
    ),
  ),
};

export const PostSchema = Type.Object({
  ...resource,
  buildingId: Id,
  ...authorFields,
  kind: PostKindSchema,
  audience: AudienceSchema,
  public: Type.Boolean({
    description:
      "Whether people whose residency is not verified yet can see the post too.",
  }),
  title: TextOrNull,
  body: TextOrNull,
  language: Type.Optional(
    Type.String({
      description:
        "The language of the text, such as `de`. It is absent unless the text's words show it.",
    }),
  ),
  files: FilesSchema,
  ...textFields,
  publishAt: nullable(
    described(
      Time,
      "When a scheduled post will be published. Until this time, only its author and the managers see the post.",
    ),
  ),
  publishedAt: Time,
  expiresAt: nullable(Time),
  expired: Type.Boolean({
    description:
      "Whether the post has expired. An expired post is not in the feed, but can still be opened by its id.",
  }),
  pinned: Type.Boolean({
    description: "Whether the post is pinned to the top of the feed.",
  }),
  pinnedUntil: nullable(Time),
  undoUntil: nullable(
    described(Time, "The time until which the author can withdraw the announcement."),
  ),
  readCount: nullable(
    Type.Integer({
      description:
        "The number of people who have marked the post as read. It is null unless the caller is the post's author or a manager.",
    }),
  ),
  summary: nullable(
    Type.Object({
      text: Type.String(),
      sources: Type.Array(Type.Object({ type: Type.String(), id: Id })),
      provider: Type.String(),
      model: Type.String(),
    }),
  ),
});
export const FeedItemSchema = Type.Object({
  ...PostSchema.properties,
  commentCount: Type.Integer(),
  coverUrl: CoverUrl,
});

export const CommentSchema = Type.Object({
  ...resource,
  postId: Id,
  buildingId: Id,
  ...authorFields,
  body: TextOrNull,
  files: FilesSchema,
  ...textFields,
});

export const RevisionSchema = Type.Object({
  id: Id,
  revision: Type.Integer(),
  title: nullable(
    Type.String({
      description: "The title of this version of a post. It is null for a comment.",
    }),
  ),
  body: Type.String(),
  replacedAt: Time,
});

export const FlagSchema = Type.Object({
  ...resource,
  contentType: ContentTypeSchema,
  contentId: Id,
  reason: FlagReasonSchema,
  note: nullable(Type.String()),
  status: oneOf("open", "upheld", "dismissed", "lapsed"),
});

export const CaseSchema = Type.Object({
  ...resource,
  buildingId: Id,
  contentType: ContentTypeSchema,
  contentId: Id,
  revision: Type.Integer({ description: "The version of the text under review." }),
  source: CaseSourceSchema,
  status: CaseStatusSchema,
  score: Type.Number({ description: "Sum of the weights of all reports." }),
  reasons: Type.Array(Type.String(), {
    description: "Reasons of the reports, and categories found by AI.",
  }),
  decidedBy: nullable(Type.String()),
  note: nullable(Type.String()),
  noteForAuthor: Type.Optional(Type.String()),
});
export const CaseInQueueSchema = Type.Object({
  ...CaseSchema.properties,
  reporterNotes: Type.Optional(
    Type.Array(Type.Object({ reason: FlagReasonSchema, note: Type.String() }), {
      description:
        "The notes that the reporters have written. They are returned only while the case is pending, and never to the author of the content.",
    }),
  ),
  content: Type.Object({
    ...authorFields,
    title: nullable(Type.String()),
    body: Type.String(),
    files: FilesSchema,
    status: ContentStatusSchema,
  }),
});

const ParticipantSchema = Type.Object({
  userId: nullable(Id),
  name: Type.String(),
  left: Type.Boolean({
    description:
      "Whether the participant has left the building, and so can't read new messages.",
  }),
});
export const ConversationSchema = Type.Object({
  ...resource,
  buildingId: Id,
  title: nullable(Type.String()),
  participants: Type.Array(ParticipantSchema),
  unread: Type.Integer({
    description:
      "The number of messages that the caller has not read. Removed and hidden messages are not counted.",
  }),
  lastMessageAt: nullable(Time),
  lastMessage: Type.Optional(
    Type.Object(
      { senderId: nullable(Id), senderName: Type.String(), excerpt: Type.String() },
      {
        description:
          "The newest message that the caller can read. Only in `GET /conversations`.",
      },
    ),
  ),
});
export const MessageSchema = Type.Object({
  ...resource,
  conversationId: Id,
  senderId: nullable(Id),
  senderName: Type.String(),
  body: TextOrNull,
  files: FilesSchema,
  status: ContentStatusSchema,
});

export const BlockSchema = Type.Object({
  userId: Id,
  name: Type.String(),
  createdAt: Time,
});
export const MemberSchema = Type.Object({
  userId: Id,
  displayName: Type.String(),
  roles: Type.Array(AudienceRoleSchema),
  unitIds: Type.Optional(
    Type.Array(Id, {
      description:
        "The units in which the member lives. Returned only to the building's staff.",
    }),
  ),
  buildingIds: Type.Optional(
    Type.Array(Id, {
      description:
        "The caller's buildings in which the member works. Returned only with `everywhere`.",
    }),
  ),
});
