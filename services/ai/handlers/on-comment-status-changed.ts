import type { HandlersOf } from "#backbone";
import { dropSummaries } from "../repository.ts";

export const onCommentStatusChanged = {
  /** The summary must not contain removed comments. */
  "comment.status_changed": async ({ payload }, tx) => {
    if (payload.to !== "visible")
      await dropSummaries(tx, { type: "post", id: payload.postId });
  },
} satisfies HandlersOf<"ai">;
