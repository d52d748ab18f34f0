import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { homesOf, homesOrNone } from "#shared/access/homes";
import { can } from "#shared/access/rights";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { addCovers } from "../../files/covers.ts";
import { mayRead, type PostDoc } from "../../model.ts";
import { PLACE } from "../../notices/notices.ts";
import { readCounts } from "../../notices/read-counts.ts";
import { comments, directoryOf, posts, viewerOf } from "../../repository.ts";
import { feedFilter } from "../../texts/audience.ts";
import { asNotice, viewPost } from "../../views.ts";

export const listPosts = implement("community.listPosts", async (context) => {
  const {
    params,
    actor,
    call,
    store: { db },
  } = context;
  const {
    buildingId,
    kind,
    authorId,
    scheduled = false,
    expired,
    covers,
    ...request
  } = params;
  const isSync = request.updatedSince !== undefined;
  // A client that keeps a copy would never ask again for the posts that it has missed.
  const viewer = await viewerOf(db, actor, call, isSync ? homesOf : homesOrNone);
  if (
    buildingId !== undefined &&
    !can(actor, "visit", buildingId) &&
    !viewer.waiting.includes(buildingId)
  )
    throw new NotFoundError("The building");
  const asked = {
    ...(buildingId !== undefined && { buildingId }),
    ...(kind !== undefined && { kind }),
    ...(authorId !== undefined && { authorId }),
    publishAt: { $exists: scheduled },
    ...((expired !== undefined || !isSync) && {
      expired: { $exists: expired ?? false },
    }),
  };
  const filter = { $and: [feedFilter(viewer, isSync && !scheduled), asked] };
  const page = await findPage(posts(db), filter, request, (post) => post, {
    key: "place",
    form: PLACE,
  });
  const [people, counts, reads] = await Promise.all([
    directoryOf(
      db,
      page.items.map((post) => post.authorId),
    ),
    countComments(db, page.items),
    readCounts(db, actor, page.items),
  ]);
  const items = page.items.map((post) => {
    const view = viewPost(post, people, mayRead(post, actor));
    return belongsTo(actor, post.buildingId)
      ? {
          ...view,
          commentCount: counts.get(post._id) ?? 0,
          readCount: reads.get(post._id) ?? null,
        }
      : { ...asNotice(view), commentCount: 0 };
  });
  return {
    items: covers ? await addCovers(context, items, covers) : items,
    nextCursor: page.nextCursor,
  };
});

async function countComments(
  db: Db,
  of: readonly PostDoc[],
): Promise<Map<string, number>> {
  const counted = await comments(db)
    .aggregate<{ _id: string; count: number }>(
      [
        { $match: { postId: { $in: of.map(({ _id }) => _id) }, status: "visible" } },
        { $group: { _id: "$postId", count: { $sum: 1 } } },
      ],
      { hint: { postId: 1, status: 1 } },
    )
    .toArray();
  return new Map(counted.map(({ _id, count }) => [_id, count]));
}
