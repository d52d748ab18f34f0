import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { publishComment, publishMentions } from "../../events.ts";
import { editContent } from "../../model.ts";
import { reviewAfterEdit } from "../../moderation/case-changes.ts";
import { loadContent, loadPeopleById, loadViewer } from "../../repository.ts";
import { findComment } from "../../texts/access.ts";
import { saveEdit } from "../../texts/editing.ts";
import { resolveMentions } from "../../texts/mentions.ts";
import { viewComment } from "../../views.ts";
import { checkNotSilenced } from "../../writing-limits/enforce-limits.ts";

export const updateComment = implement(
  "community.updateComment",
  async ({ params, actor, call, ifMatch, store }) => {
    const { id, ...changes } = params;
    const { userId } = actor;
    const { comment, post } = await findComment(
      store.db,
      id,
      await loadViewer(store.db, actor, call),
    );
    const newMentions = (changes.mentions ?? []).filter(
      (mentionedId) => !comment.mentions.includes(mentionedId),
    );
    const notifyIds = await resolveMentions(
      { db: store.db, call },
      post,
      userId,
      newMentions,
    );
    const people = await loadPeopleById(store.db, [userId, post.authorId]);
    return store.inTransaction(async (tx) => {
      const before = await loadContent(tx, "comment", id);
      if (!before) throw new NotFoundError("The comment");
      checkVersion(before, ifMatch);
      await checkNotSilenced(tx, actor, before.buildingId);
      const after = editContent(before, changes, actor, tx.now);
      await saveEdit(tx, "comment", before, after);
      publishComment(tx, "updated", after, post, userId, people);
      const savedComment = await reviewAfterEdit(tx, "comment", after);
      if (savedComment.status === "visible")
        publishMentions(tx, savedComment, post, userId, notifyIds);
      return viewComment(savedComment, people, true);
    });
  },
);
