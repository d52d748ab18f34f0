/**
 * Applies AI results: it can hide a text until a moderator decides, and it writes summaries. Results for earlier
 * versions of a text are ignored.
 */
import type { HandlersOf } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { type ContentType, withSummary } from "../model.ts";
import { suspect } from "../moderation/steps.ts";
import { CONTENT, comments, loadContent, posts } from "../repository.ts";

const isContent = (type: string): type is ContentType => type in CONTENT;

export const onAi = {
  "ai.moderation_result": {
    when: ({ flagged }) => flagged,
    handle: async ({ payload }, tx) => {
      const { subject, revision, categories, advisory = false } = payload;
      if (!isContent(subject.type)) return;
      const doc = await loadContent(tx, subject.type, subject.id);
      if (
        doc?.revision !== revision ||
        doc.status === "removed" ||
        doc.approvedRevision === revision
      )
        return;
      await suspect(tx, subject.type, doc, {
        source: "ai",
        reasons: categories,
        hides: !advisory,
      });
    },
    lingerMs: 100,
  },
  "ai.summary_ready": {
    when: ({ subject }) => subject.type === "post",
    handle: async ({ payload }, tx) => {
      const { subject, revision, summary, sources, provider, model } = payload;
      const post = await loadContent(tx, "post", subject.id);
      if (post?.revision !== revision || post.status === "removed") return;
      // One of the summarised texts may have been removed in the meantime.
      const ids = sources.map(({ id }) => id);
      const gone = { _id: { $in: ids }, status: { $ne: "visible" as const } };
      if ((await comments(tx).countDocuments(gone)) > 0) return;
      await overwrite(
        tx,
        posts,
        withSummary(post, { text: summary, sources, provider, model }, tx.now),
      );
    },
    lingerMs: 100,
  },
} satisfies HandlersOf<"community">;
