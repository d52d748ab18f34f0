import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { overwrite } from "#shared/mongo/save";
import { PostFilesFullError } from "../../errors.ts";
import { publishMentions, publishPost } from "../../events.ts";
import { MAX_FILES_PER_TEXT } from "../../files/contract.ts";
import { attachFiles, shareFiles } from "../../files/files.ts";
import {
  type AttachedFile,
  editContent,
  type PostDoc,
  type TextParams,
} from "../../model.ts";
import { reviewAfterEdit } from "../../moderation/case-changes.ts";
import { checkMayWriteKind } from "../../notices/notices.ts";
import { loadContent, loadPeopleById, loadViewer, posts } from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { saveEdit } from "../../texts/editing.ts";
import { resolveMentions } from "../../texts/mentions.ts";
import { viewPost } from "../../views.ts";
import { checkNotSilenced } from "../../writing-limits/enforce-limits.ts";

/**
 * Applies the author's changes to a post and saves it. For a published post, also keeps the old text and publishes
 * `post.updated`.
 * @throws SilencedError, ManagersOnlyError, NotAuthorError, ContentRemovedError, PostFilesFullError
 */
async function editPost(
  tx: Tx<"community">,
  before: PostDoc,
  changes: Partial<TextParams & { title: string }>,
  newFiles: AttachedFile[],
  actor: Actor,
): Promise<PostDoc> {
  await checkNotSilenced(tx, actor, before.buildingId);
  // The right to write an announcement or emergency is checked again, because the author may have lost their role.
  checkMayWriteKind(before.kind, actor, before.buildingId);
  const files = [...(before.files ?? []), ...newFiles];
  const after = editContent(
    before,
    { ...changes, ...(newFiles.length > 0 && { files }), summary: null },
    actor,
    tx.now,
  );
  if (files.length > MAX_FILES_PER_TEXT) throw new PostFilesFullError(MAX_FILES_PER_TEXT);
  // A scheduled post has had no readers yet, so its old text is not kept and no event is published.
  if (after.publishAt) {
    await overwrite(tx, posts, after);
    return after;
  }
  await saveEdit(tx, "post", before, after);
  publishPost(tx, "updated", after, actor.userId);
  return reviewAfterEdit(tx, "post", after);
}

/**
 * Finds the copies of an announcement that was sent to several buildings. The given post and removed copies are left
 * out.
 */
const findCopies = async (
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
    const { id, everywhere = false, fileIds, ...changes } = params;
    const { userId } = actor;
    const post = await findPost(store.db, id, await loadViewer(store.db, actor, call));
    const newMentions = (changes.mentions ?? []).filter(
      (mentionedId) => !post.mentions.includes(mentionedId),
    );
    const notifyIds = await resolveMentions(
      { db: store.db, call },
      post,
      userId,
      newMentions,
    );
    const people = await loadPeopleById(store.db, [userId]);
    return store.inTransaction(async (tx) => {
      const before = await loadContent(tx, "post", id);
      if (!before) throw new NotFoundError("The post");
      checkVersion(before, ifMatch);
      const files = await attachFiles(
        tx,
        { ids: fileIds, ownerId: userId },
        { type: "post", id },
      );
      const after = await editPost(tx, before, changes, files, actor);
      if (after.status === "visible")
        publishMentions(tx, after, after, userId, notifyIds);
      // With `everywhere`, the edit is also applied to the announcement's copies in other buildings. The mentions are
      // left out there, because the mentioned people belong to this post's building.
      const { mentions: _, ...textChanges } = changes;
      for (const copy of everywhere ? await findCopies(tx, before) : []) {
        const sharedFiles = await shareFiles(tx, files, { type: "post", id: copy._id });
        await editPost(tx, copy, textChanges, sharedFiles, actor);
      }
      return viewPost(after, people);
    });
  },
);
