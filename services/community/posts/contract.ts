/** Declares the actions for posts and their comments. */

import Type from "typebox";
import { pageOf, pagingParams, syncParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import { RefusalSchema } from "#shared/domain/refusal";
import {
  byId,
  closed,
  creation,
  described,
  Id,
  line,
  nullable,
  oneOf,
  Time,
  text,
} from "#shared/fields";
import { coverParams } from "#shared/files/file-links";
import { FileIds } from "../files/contract.ts";
import { noticeActions, scheduleParams } from "../notices/contract.ts";
import {
  AudienceRoleSchema,
  CommentSchema,
  FeedItemSchema,
  PostKindSchema,
  PostSchema,
  RevisionSchema,
} from "../schemas.ts";

const Title = line(140);
const Body = text(10_000);
const CommentBody = text(3_000);
const Mentions = Type.Optional(
  Type.Array(Id, {
    maxItems: 20,
    uniqueItems: true,
    description: "The ids of the members who are mentioned in the text.",
  }),
);
const audienceFields = {
  roles: Type.Optional(
    Type.Array(AudienceRoleSchema, {
      minItems: 1,
      maxItems: 4,
      uniqueItems: true,
      description:
        "The roles that can read the post. With the type `unit` or `floor`, they read it as well as the units' residents, and `resident` adds nobody.",
    }),
  ),
  floors: Type.Optional(
    Type.Array(Type.Integer({ minimum: -20, maximum: 300 }), {
      minItems: 1,
      maxItems: 50,
      uniqueItems: true,
    }),
  ),
  sections: Type.Optional(
    Type.Array(line(20), {
      minItems: 1,
      maxItems: 50,
      uniqueItems: true,
      description:
        "Selects units by the beginning of their names. For example, `B` matches `B 2.01`, but `A 1` does not match `A 10`. If `floors` is given too, a unit must meet both conditions.",
    }),
  ),
};
/**
 * The `audience` parameter of a new post. Fields that the chosen `type` doesn't use are dropped, such as `unitIds` for
 * the type `role`.
 */
const AudienceParams = Type.Object(
  {
    type: oneOf("building", "unit", "role", "floor"),
    unitIds: Type.Optional(
      Type.Array(Id, { minItems: 1, maxItems: 1_000, uniqueItems: true }),
    ),
    ...audienceFields,
  },
  closed,
);
/**
 * The `audience` of an announcement to several buildings. It has no type `unit`, because a unit belongs to only one
 * building.
 */
const MultiBuildingAudience = Type.Object(
  { type: oneOf("building", "role", "floor"), ...audienceFields },
  closed,
);
/** Declares the action that removes a post, a comment or a message. */
export const declareDeleteAction = (contentType: string, allowedUsers: string) =>
  action({
    summary: `Remove a ${contentType}. Allowed for ${allowedUsers}; a placeholder remains`,
    access: "user",
    worksWhenRetired: true,
    params: byId,
    rest: { method: "DELETE", path: `/${contentType}s/{id}`, status: 204 },
  });
const declareRevisionsAction = (contentType: string) =>
  action({
    summary: `List earlier versions of a ${contentType}, newest first, for its author and for managers`,
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(RevisionSchema),
    rest: { method: "GET", path: `/${contentType}s/{id}/revisions` },
  });

export const postActions = {
  createPost: action({
    summary:
      "Write a post. Announcements are for managers, emergencies for managers and staff. An emergency is sent to everybody at once",
    access: "user",
    params: {
      buildingId: Type.Optional(
        described(
          Id,
          "The building to post in. It can be left out if the caller belongs to only one building.",
        ),
      ),
      kind: Type.Optional(PostKindSchema),
      audience: Type.Optional(AudienceParams),
      public: Type.Optional(
        Type.Boolean({
          description:
            "If true, people whose residency is not verified yet can see the post too. Only for announcements and emergencies to the whole building.",
        }),
      ),
      title: Title,
      body: Body,
      mentions: Mentions,
      fileIds: FileIds,
      ...scheduleParams,
    },
    result: PostSchema,
    rest: creation("/posts", "/posts/{id}", {
      perMinute: 30,
      dangerIn: ["title", "body"],
    }),
  }),
  announce: action({
    summary:
      "Write the same announcement or emergency to several buildings. Those that can't receive it are returned with a reason; if none can, the request fails",
    access: "staff",
    params: {
      buildingIds: Type.Array(Id, { minItems: 1, maxItems: 100, uniqueItems: true }),
      kind: Type.Optional(oneOf("announcement", "emergency")),
      audience: Type.Optional(MultiBuildingAudience),
      public: Type.Optional(Type.Boolean()),
      title: Title,
      body: Body,
      fileIds: FileIds,
      ...scheduleParams,
    },
    result: Type.Object({
      posts: Type.Array(
        Type.Object({ id: Id, buildingId: Id, undoUntil: nullable(Time) }),
      ),
      refused: Type.Array(RefusalSchema, {
        description:
          "The buildings that did not get a post, each with the reason. `id` is the building's id.",
      }),
    }),
    rest: {
      method: "POST",
      path: "/announcements",
      perMinute: 30,
      dangerIn: ["title", "body"],
    },
  }),
  listPosts: action({
    summary:
      "List the posts that the caller may see, in one building or all of theirs: pinned ones first, then the newest",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      kind: Type.Optional(PostKindSchema),
      authorId: Type.Optional(Id),
      scheduled: Type.Optional(
        Type.Boolean({
          description:
            "If true, lists only scheduled posts. Managers see all of them, and other users see their own.",
        }),
      ),
      expired: Type.Optional(
        Type.Boolean({ description: "If true, lists only expired posts." }),
      ),
      ...coverParams,
      ...syncParams,
      ...pagingParams,
    },
    result: pageOf(FeedItemSchema),
    rest: { method: "GET", path: "/posts" },
  }),
  getPost: action({
    summary: "Show a post, or a placeholder if it was removed",
    access: "user",
    params: byId,
    result: PostSchema,
    rest: { method: "GET", path: "/posts/{id}" },
  }),
  updatePost: action({
    summary:
      "Edit one of the caller's posts, or add files to it; the earlier text is kept",
    access: "user",
    params: {
      id: Id,
      title: Type.Optional(Title),
      body: Type.Optional(Body),
      mentions: Mentions,
      fileIds: FileIds,
      everywhere: Type.Optional(
        Type.Boolean({
          description:
            "If true, and the post is an announcement to several buildings, the text is changed in all these buildings.",
        }),
      ),
    },
    result: PostSchema,
    rest: { method: "PATCH", path: "/posts/{id}" },
  }),
  ...noticeActions,
  deletePost: declareDeleteAction("post", "its author and managers"),
  listPostRevisions: declareRevisionsAction("post"),
  thread: action({
    summary:
      "Return a post with its comments, as far as everybody who sees the post may read them",
    access: "internal",
    params: byId,
    result: Type.Object({
      revision: Type.Integer(),
      buildingId: Id,
      authorId: nullable(Id),
      title: Type.String(),
      text: Type.String(),
      comments: Type.Array(
        Type.Object({ id: Id, authorId: nullable(Id), text: Type.String() }),
      ),
    }),
  }),
  createComment: action({
    summary: "Comment on a post",
    access: "user",
    params: { id: Id, body: CommentBody, mentions: Mentions, fileIds: FileIds },
    result: CommentSchema,
    rest: creation("/posts/{id}/comments", "/posts/{postId}/comments", {
      perMinute: 60,
    }),
  }),
  listComments: action({
    summary:
      "List the comments of a post, newest first, with placeholders for removed and hidden ones",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(CommentSchema),
    rest: { method: "GET", path: "/posts/{id}/comments" },
  }),
  updateComment: action({
    summary: "Edit one of the caller's comments; the earlier text is kept",
    access: "user",
    params: { id: Id, body: CommentBody, mentions: Mentions },
    result: CommentSchema,
    rest: { method: "PATCH", path: "/comments/{id}" },
  }),
  deleteComment: declareDeleteAction("comment", "its author and managers"),
  listCommentRevisions: declareRevisionsAction("comment"),
};
