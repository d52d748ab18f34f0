import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { readCounts } from "../../notices/read-counts.ts";
import { directoryOf, viewerOf } from "../../repository.ts";
import { findPost } from "../../texts/access.ts";
import { asNotice, viewPost } from "../../views.ts";

export const getPost = implement(
  "community.getPost",
  async ({ params, actor, call, store: { db } }) => {
    const post = await findPost(db, params.id, await viewerOf(db, actor, call));
    const view = viewPost(post, await directoryOf(db, [post.authorId]));
    if (!belongsTo(actor, post.buildingId)) return asNotice(view);
    return {
      ...view,
      readCount: (await readCounts(db, actor, [post])).get(post._id) ?? null,
    };
  },
);
