/** Removes posts, comments and messages in the same way. */

import { checkVersion, NotFoundError } from "#backbone/basics";
import { type ActionContext, implement } from "#shared/domain/implement";
import { type ContentType, type PostDoc, remove } from "../../model.ts";
import { closeCase, findOpenCase, saveStep } from "../../moderation/steps.ts";
import { setPostTimer } from "../../notices/post-timers.ts";
import { loadContent } from "../../repository.ts";
import { findContent } from "../access.ts";

type Context = Pick<
  ActionContext<"community.deletePost">,
  "params" | "actor" | "ifMatch" | "store" | "call"
>;

async function removeContent(
  { params, actor, ifMatch, store, call }: Context,
  contentType: ContentType,
) {
  const { id } = params;
  await findContent(store.db, contentType, id, actor, call);
  await store.inTransaction(async (tx) => {
    const before = await loadContent(tx, contentType, id);
    if (!before) throw new NotFoundError(`The ${contentType}`);
    checkVersion(before, ifMatch);
    const removed = remove(before, contentType, actor, tx.now);
    // Only its recipients have seen a message, so moderators need it as evidence.
    if (
      contentType === "message" &&
      (await findOpenCase(tx, { contentType, contentId: id }))
    )
      return saveStep(tx, contentType, before, removed, actor.userId);
    const after = { ...removed, flagScore: 0 };
    await saveStep(tx, contentType, before, after, actor.userId);
    if (contentType === "post") await setPostTimer(tx, after as PostDoc);
    const own = before.authorId === actor.userId;
    const by = {
      actorId: actor.userId,
      note: own ? "Removed by its author." : "Removed by a manager.",
    };
    await closeCase(tx, { contentType, contentId: id }, by, own ? "lapsed" : "upheld");
  });
  return {};
}

export const deletePost = implement("community.deletePost", (context) =>
  removeContent(context, "post"),
);
export const deleteComment = implement("community.deleteComment", (context) =>
  removeContent(context, "comment"),
);
export const deleteMessage = implement("community.deleteMessage", (context) =>
  removeContent(context, "message"),
);
