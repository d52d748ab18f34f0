import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { type Refusal, toRefusal } from "#shared/domain/refusal";
import { attachFiles, shareFiles } from "../../files/files.ts";
import type { PostDoc } from "../../model.ts";
import { type Draft, draftPost, writePost } from "../../posts/write-post.ts";
import { resolveBuildingId } from "../../texts/resolve-building.ts";
import { computeUndoDeadline } from "../notices.ts";

/**
 * Sends one announcement or emergency to several buildings. Each building gets its own post, so that residents see only
 * their own building's comments.
 */
export const announce = implement("community.announce", async (context) => {
  const { params, actor, store, deps } = context;
  const { buildingIds, fileIds: ids, kind = "announcement", ...postParams } = params;
  const batchId = newId();
  const drafts: Draft[] = [];
  const refusals: Refusal[] = [];
  let firstError: unknown;
  for (const id of buildingIds)
    try {
      const draft = await draftPost(
        context,
        { ...postParams, kind },
        resolveBuildingId(actor, id),
      );
      drafts.push({ ...draft, post: { ...draft.post, batchId } });
    } catch (error) {
      refusals.push(toRefusal(id, error));
      firstError ??= error;
    }
  if (drafts.length === 0) throw firstError;
  return store.inTransaction(async (tx) => {
    const storedPosts: PostDoc[] = [];
    for (const draft of drafts) {
      const files = storedPosts[0]?.files;
      const post = await writePost(tx, { actor, ...deps }, draft, (subject) =>
        files
          ? shareFiles(tx, files, subject)
          : attachFiles(tx, { ids, ownerId: actor.userId }, subject),
      );
      storedPosts.push(post);
    }
    const posts = storedPosts.map((post) => ({
      id: post._id,
      buildingId: post.buildingId,
      undoUntil: computeUndoDeadline(post)?.toISOString() ?? null,
    }));
    return { posts, refused: refusals };
  });
});
