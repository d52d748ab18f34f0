/**
 * Handlers for the results of the AI service. A moderation result can hide a text until a moderator decides, and a
 * summary is stored on its post. A result is ignored if the text has been edited since the AI read it.
 */
import type { HandlersOf } from "#backbone";
import { overwrite } from "#shared/mongo/save";
import { type ContentType, withSummary } from "../model.ts";
import { requestReview } from "../moderation/case-changes.ts";
import { CONTENT_COLLECTIONS, comments, loadContent, posts } from "../repository.ts";

const isContentType = (type: string): type is ContentType => type in CONTENT_COLLECTIONS;

export const onAi = {
  "ai.moderation_result": {
    when: ({ flagged }) => flagged,
    handle: async ({ payload }, tx) => {
      const { subject, revision, categories, advisory = false } = payload;
      if (!isContentType(subject.type)) return;
      const doc = await loadContent(tx, subject.type, subject.id);
      if (
        doc?.revision !== revision ||
        doc.status === "removed" ||
        doc.approvedRevision === revision
      )
        return;
      await requestReview(tx, subject.type, doc, {
        source: "ai",
        reasons: categories,
        shouldHide: !advisory,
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
      // Discards the summary if one of the summarised comments has been hidden or removed since the summary was
      // written.
      const sourceIds = sources.map(({ id }) => id);
      const invisibleSources = {
        _id: { $in: sourceIds },
        status: { $ne: "visible" as const },
      };
      if ((await comments(tx).countDocuments(invisibleSources)) > 0) return;
      await overwrite(
        tx,
        posts,
        withSummary(post, { text: summary, sources, provider, model }, tx.now),
      );
    },
    lingerMs: 100,
  },
} satisfies HandlersOf<"community">;
