import type { HandlersOf } from "#backbone";
import { dropSummaries } from "../repository.ts";

export const onCommentStatusChanged = {
  /** Deletes a post's summaries when one of its comments is hidden or removed, because they may quote that comment. */
  "comment.status_changed": async ({ payload }, tx) => {
    if (payload.to !== "visible")
      await dropSummaries(tx, { type: "post", id: payload.postId });
  },
} satisfies HandlersOf<"ai">;
