import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { MembersOnlyError } from "../../errors.ts";
import { mayRead } from "../../model.ts";
import { loadReviews } from "../../moderation/reviews.ts";
import { comments, loadPeopleById, loadViewer } from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { viewComment } from "../../views.ts";

export const listComments = implement(
  "community.listComments",
  async ({ params, actor, call, store: { db } }) => {
    const { id, ...request } = params;
    const post = await findPost(db, id, await loadViewer(db, actor, call));
    if (!belongsTo(actor, post.buildingId)) throw new MembersOnlyError("read comments");
    const page = await findPage(
      comments(db),
      { postId: id },
      request,
      (comment) => comment,
    );
    const people = await loadPeopleById(
      db,
      page.items.map(({ authorId }) => authorId),
    );
    const reviews = await loadReviews(db, page.items, actor);
    const items = page.items.map((comment) => ({
      ...viewComment(comment, people, mayRead(comment, actor), actor.locale),
      ...reviews.get(comment._id),
    }));
    return { items, nextCursor: page.nextCursor };
  },
);
