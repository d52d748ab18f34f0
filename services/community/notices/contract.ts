/** Declares the actions that withdraw, pin and unpin a post, and that mark a post as read. */
import Type from "typebox";
import { action } from "#shared/contract";
import { RefusalSchema } from "#shared/domain/refusal";
import { byId, command, described, Id, nullable, Time } from "#shared/fields";
import { PostSchema } from "../schemas.ts";

const optionalTime = (description: string) => Type.Optional(described(Time, description));
/** The optional parameters that say when a new post is published, expires and is unpinned. */
export const scheduleParams = {
  publishAt: optionalTime(
    "When to publish the post. Until this time, only its author and the managers see the post, and nobody is notified.",
  ),
  expiresAt: optionalTime("When the post disappears from the feed and the search."),
  pinnedUntil: optionalTime(
    "Pins the post to the top of the feed until this time. Only managers can pin a post.",
  ),
};

export const noticeActions = {
  undoPost: action({
    summary:
      "Withdraw an announcement within 15 seconds, before e-mails and push messages are sent. A scheduled post can be withdrawn at any time before it is published",
    access: "user",
    worksWhenRetired: true,
    params: byId,
    result: PostSchema,
    rest: command("/posts/{id}/undo"),
  }),
  undoPosts: action({
    summary:
      "Withdraw several posts in one request. Those that can't be withdrawn are returned with a reason",
    access: "user",
    worksWhenRetired: true,
    params: { ids: Type.Array(Id, { minItems: 1, maxItems: 100, uniqueItems: true }) },
    result: Type.Object({
      withdrawn: Type.Array(Id),
      refused: Type.Array(RefusalSchema),
    }),
    rest: command("/posts/undo"),
  }),
  pinPost: action({
    summary: "Pin a post to the top of the feed, permanently or until a given time",
    access: "manager",
    params: { id: Id, until: Type.Optional(nullable(Time)) },
    result: PostSchema,
    rest: { method: "PUT", path: "/posts/{id}/pin" },
  }),
  unpinPost: action({
    summary: "Unpin a post",
    access: "manager",
    params: byId,
    rest: { method: "DELETE", path: "/posts/{id}/pin", status: 204 },
  }),
  readPost: action({
    summary: "Mark a post as read. Its author and the managers see the number of readers",
    access: "user",
    worksWhenRetired: true,
    params: byId,
    result: Type.Object({ readAt: Time }),
    rest: command("/posts/{id}/read"),
  }),
};
