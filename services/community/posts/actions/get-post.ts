import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { loadReviews } from "../../moderation/reviews.ts";
import { countReaders } from "../../notices/read-counts.ts";
import { loadPeopleById, loadViewer } from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { viewPost, withoutSummary } from "../../views.ts";

export const getPost = implement(
  "community.getPost",
  async ({ params, actor, call, store: { db } }) => {
    const post = await findPost(db, params.id, await loadViewer(db, actor, call));
    const view = viewPost(
      post,
      await loadPeopleById(db, [post.authorId]),
      undefined,
      actor.locale,
    );
    if (!belongsTo(actor, post.buildingId)) return withoutSummary(view);
    return {
      ...view,
      ...(await loadReviews(db, [post], actor)).get(post._id),
      readCount: (await countReaders(db, actor, [post])).get(post._id) ?? null,
    };
  },
);
