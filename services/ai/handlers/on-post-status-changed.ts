import type { HandlersOf } from "#backbone";
import { dropSummaries, THREADS, type ThreadDoc } from "../repository.ts";

export const onPostStatusChanged = {
  /** Deletes the summary of a post that was removed or hidden. */
  "post.status_changed": async ({ payload }, tx) => {
    if (payload.to === "visible") return;
    await dropSummaries(tx, { type: "post", id: payload.postId });
    if (payload.to !== "removed") return;
    await tx.collection<ThreadDoc>(THREADS).deleteOne({ _id: payload.postId });
  },
} satisfies HandlersOf<"ai">;
