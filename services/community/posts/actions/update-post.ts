import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { publishMentions, publishPost } from "../../events.ts";
import { edit, type PostDoc, type Text } from "../../model.ts";
import { reconsider } from "../../moderation/steps.ts";
import { checkKind } from "../../notices/notices.ts";
import { directoryOf, loadContent, posts, viewerOf } from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { saveEdit } from "../../texts/editing.ts";
import { resolveMentions } from "../../texts/mentions.ts";
import { viewPost } from "../../views.ts";
import { checkVoice } from "../../writing-limits/speak.ts";

/** @throws SilencedError, ManagersOnlyError, NotAuthorError, ContentRemovedError */
async function editPost(
  tx: Tx<"community">,
  before: PostDoc,
  changes: Partial<Text & { title: string }>,
  actor: Actor,
): Promise<PostDoc> {
  await checkVoice(tx, actor, before.buildingId);
  // The author may no longer be a manager.
  checkKind(before.kind, actor, before.buildingId);
  const after = edit(before, { ...changes, summary: null }, actor, tx.now);
  // The post is not published yet, so it has no readers.
  if (after.publishAt) {
    await overwrite(tx, posts, after);
    return after;
  }
  await saveEdit(tx, "post", before, after);
  publishPost(tx, "updated", after, actor.userId);
  return reconsider(tx, "post", after);
}

/** The same announcement in other buildings. */
const twinsOf = async (
  tx: Tx<"community">,
  { _id, batchId, authorId }: PostDoc,
): Promise<PostDoc[]> =>
  batchId === undefined
    ? []
    : posts(tx)
        .find({ batchId, authorId, _id: { $ne: _id }, status: { $ne: "removed" } })
        .toArray();

export const updatePost = implement(
  "community.updatePost",
  async ({ params, actor, call, ifMatch, store }) => {
    const { id, everywhere = false, ...changes } = params;
    const { userId } = actor;
    const known = await findPost(store.db, id, await viewerOf(store.db, actor, call));
    const fresh = (changes.mentions ?? []).filter((one) => !known.mentions.includes(one));
    const told = await resolveMentions({ db: store.db, call }, known, userId, fresh);
    const people = await directoryOf(store.db, [userId]);
    return store.inTransaction(async (tx) => {
      const before = await loadContent(tx, "post", id);
      if (!before) throw new NotFoundError("The post");
      checkVersion(before, ifMatch);
      const after = await editPost(tx, before, changes, actor);
      if (after.status === "visible") publishMentions(tx, after, after, userId, told);
      // Mentioned people belong to one building.
      const { mentions: _, ...text } = changes;
      for (const twin of everywhere ? await twinsOf(tx, before) : [])
        await editPost(tx, twin, text, actor);
      return viewPost(after, people);
    });
  },
);
