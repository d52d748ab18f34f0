import type { HandlersOf } from "#backbone";
import { dropSummaries, threads } from "../repository.ts";

export const onPostStatusChanged = {
  /** Deletes the summary of a post that was removed or hidden. */
  "post.status_changed": async ({ payload }, tx) => {
    if (payload.to === "visible") return;
    await dropSummaries(tx, { type: "post", id: payload.postId });
    if (payload.to !== "removed") return;
    await threads(tx).deleteOne({ _id: payload.postId });
  },
} satisfies HandlersOf<"ai">;
