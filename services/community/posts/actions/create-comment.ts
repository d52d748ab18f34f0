import { newId } from "#backbone/basics";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { MembersOnlyError } from "../../errors.ts";
import { publishComment, publishMentions } from "../../events.ts";
import { attachFiles } from "../../files/files.ts";
import { type CommentDoc, newComment } from "../../model.ts";
import { comments, loadPeopleById, loadViewer } from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { resolveMentions } from "../../texts/mentions.ts";
import { viewComment } from "../../views.ts";
import {
  enforceWritingLimits,
  runSeriallyPerAuthor,
} from "../../writing-limits/enforce-limits.ts";

export const createComment = implement(
  "community.createComment",
  async ({ params, actor, call, store, now, deps }) => {
    const { id, fileIds, ...textParams } = params;
    const { userId } = actor;
    const post = await findPost(store.db, id, await loadViewer(store.db, actor, call));
    if (!belongsTo(actor, post.buildingId)) throw new MembersOnlyError("comment");
    const comment = newComment(newId(), post, textParams, actor, now);
    const notifyIds = await resolveMentions(
      { db: store.db, call },
      post,
      userId,
      comment.mentions,
    );
    const people = await loadPeopleById(store.db, [userId, post.authorId]);
    return runSeriallyPerAuthor(actor, () =>
      store.inTransaction(async (tx) => {
        await enforceWritingLimits(tx, { actor, ...deps }, post.buildingId, {
          type: "comment",
          text: comment.body,
        });
        const attachedFiles = await attachFiles(
          tx,
          { ids: fileIds, ownerId: userId },
          { type: "comment", id: comment._id },
        );
        const commentDoc: CommentDoc = {
          ...comment,
          ...(attachedFiles.length > 0 && { files: attachedFiles }),
        };
        comments(tx).later.insertOne(commentDoc);
        publishComment(tx, "created", comment, post, userId, people);
        publishMentions(tx, comment, post, userId, notifyIds);
        return viewComment(commentDoc, people, true);
      }),
    );
  },
);
