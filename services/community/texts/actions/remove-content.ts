/** The actions that remove a post, comment or message. All three share one implementation. */

import { checkVersion, NotFoundError } from "#backbone/basics";
import { type ActionContext, implement } from "#shared/domain/implement";
import { type ContentType, markRemoved, type PostDoc } from "../../model.ts";
import {
  closeCase,
  findOpenCase,
  saveStatusChange,
} from "../../moderation/case-changes.ts";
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
    const removedContent = markRemoved(before, contentType, actor, tx.now);
    // If a private message has a pending moderation case, deleting the message leaves the case open. Only the
    // recipients have seen the message, so the moderators still need it as evidence.
    if (
      contentType === "message" &&
      (await findOpenCase(tx, { contentType, contentId: id }))
    )
      return saveStatusChange(tx, contentType, before, removedContent, actor.userId);
    const after = { ...removedContent, flagScore: 0 };
    await saveStatusChange(tx, contentType, before, after, actor.userId);
    if (contentType === "post") await setPostTimer(tx, after as PostDoc);
    const isAuthor = before.authorId === actor.userId;
    const decider = {
      actorId: actor.userId,
      note: isAuthor ? "Removed by its author." : "Removed by a manager.",
    };
    await closeCase(
      tx,
      { contentType, contentId: id },
      decider,
      isAuthor ? "lapsed" : "upheld",
    );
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
