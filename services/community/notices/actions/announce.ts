import { newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { type Refusal, refusalOf } from "#shared/domain/refusal";
import { attachFiles, shareFiles } from "../../files/files.ts";
import type { PostDoc } from "../../model.ts";
import { type Draft, draftPost, writePost } from "../../posts/write-post.ts";
import { placeOf } from "../../texts/place.ts";
import { undoUntil } from "../notices.ts";

/** Every building gets a post of its own, so its residents comment among themselves. */
export const announce = implement("community.announce", async (context) => {
  const { params, actor, store, deps } = context;
  const { buildingIds, fileIds: ids, kind = "announcement", ...asked } = params;
  const batchId = newId();
  const drafts: Draft[] = [];
  const refused: Refusal[] = [];
  let problem: unknown;
  for (const id of buildingIds)
    try {
      const draft = await draftPost(context, { ...asked, kind }, placeOf(actor, id));
      drafts.push({ ...draft, post: { ...draft.post, batchId } });
    } catch (error) {
      refused.push(refusalOf(id, error));
      problem ??= error;
    }
  if (drafts.length === 0) throw problem;
  return store.inTransaction(async (tx) => {
    const written: PostDoc[] = [];
    for (const draft of drafts) {
      const files = written[0]?.files;
      const post = await writePost(tx, { actor, ...deps }, draft, (subject) =>
        files
          ? shareFiles(tx, files, subject)
          : attachFiles(tx, { ids, ownerId: actor.userId }, subject),
      );
      written.push(post);
    }
    const posts = written.map((post) => ({
      id: post._id,
      buildingId: post.buildingId,
      undoUntil: undoUntil(post)?.toISOString() ?? null,
    }));
    return { posts, refused };
  });
});
