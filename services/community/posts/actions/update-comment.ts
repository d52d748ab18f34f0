import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { publishComment, publishMentions } from "../../events.ts";
import { edit } from "../../model.ts";
import { reconsider } from "../../moderation/steps.ts";
import { directoryOf, loadContent, viewerOf } from "../../repository.ts";
import { findComment } from "../../texts/access.ts";
import { saveEdit } from "../../texts/editing.ts";
import { resolveMentions } from "../../texts/mentions.ts";
import { viewComment } from "../../views.ts";
import { checkVoice } from "../../writing-limits/speak.ts";

export const updateComment = implement(
  "community.updateComment",
  async ({ params, actor, call, ifMatch, store }) => {
    const { id, ...changes } = params;
    const { userId } = actor;
    const { comment, post } = await findComment(
      store.db,
      id,
      await viewerOf(store.db, actor, call),
    );
    const fresh = (changes.mentions ?? []).filter(
      (one) => !comment.mentions.includes(one),
    );
    const told = await resolveMentions({ db: store.db, call }, post, userId, fresh);
    const people = await directoryOf(store.db, [userId, post.authorId]);
    return store.inTransaction(async (tx) => {
      const before = await loadContent(tx, "comment", id);
      if (!before) throw new NotFoundError("The comment");
      checkVersion(before, ifMatch);
      await checkVoice(tx, actor, before.buildingId);
      const after = edit(before, changes, actor, tx.now);
      await saveEdit(tx, "comment", before, after);
      publishComment(tx, "updated", after, post, userId, people);
      const judged = await reconsider(tx, "comment", after);
      if (judged.status === "visible") publishMentions(tx, judged, post, userId, told);
      return viewComment(judged, people, true);
    });
  },
);
