import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { loadHomes, loadHomesOrEmpty } from "#shared/access/homes";
import { can } from "#shared/access/rights";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { addCoverUrls } from "../../files/covers.ts";
import { mayRead, type PostDoc } from "../../model.ts";
import { SORT_KEY_PATTERN } from "../../notices/notices.ts";
import { countReaders } from "../../notices/read-counts.ts";
import type { PersonDoc } from "../../people/people.ts";
import { comments, loadViewer, people, posts } from "../../repository.ts";
import { buildFeedFilter } from "../../texts/audience.ts";
import { viewPost, withoutSummary } from "../../views.ts";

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
  // The caller's units (flats) are loaded from another service. If that fails, a normal request just omits the posts
  // addressed to these units. An incremental sync (`updatedSince`) fails instead, because the client would never ask
  // for the omitted posts again.
  const viewer = await loadViewer(db, actor, call, isSync ? loadHomes : loadHomesOrEmpty);
  if (
    buildingId !== undefined &&
    !can(actor, "visit", buildingId) &&
    !viewer.unverifiedBuildingIds.includes(buildingId)
  )
    throw new NotFoundError("The building");
  const paramFilter = {
    ...(buildingId !== undefined && { buildingId }),
    ...(kind !== undefined && { kind }),
    ...(authorId !== undefined && { authorId }),
    publishAt: { $exists: scheduled },
    ...((expired !== undefined || !isSync) && {
      expired: { $exists: expired ?? false },
    }),
  };
  const filter = { $and: [buildFeedFilter(viewer, isSync && !scheduled), paramFilter] };
  const page = await findPage(posts(db), filter, request, (post) => post, {
    key: "place",
    form: SORT_KEY_PATTERN,
  });
  const [{ authors, commentCounts }, readerCounts] = await Promise.all([
    loadAuthorsAndCommentCounts(db, page.items),
    countReaders(db, actor, page.items),
  ]);
  const items = page.items.map((post) => {
    const view = viewPost(post, authors, mayRead(post, actor), actor.locale);
    return belongsTo(actor, post.buildingId)
      ? {
          ...view,
          commentCount: commentCounts.get(post._id) ?? 0,
          readCount: readerCounts.get(post._id) ?? null,
        }
      : { ...withoutSummary(view), commentCount: 0 };
  });
  return {
    items: covers ? await addCoverUrls(context, items, covers) : items,
    nextCursor: page.nextCursor,
  };
});

/** Reads both with one command, because every app loads the feed when it opens. */
async function loadAuthorsAndCommentCounts(db: Db, postDocs: readonly PostDoc[]) {
  const authorIds = postDocs.flatMap(({ authorId }) => authorId ?? []);
  const rows = await comments(db)
    .aggregate<{ _id: string; count?: number; author?: PersonDoc }>(
      [
        {
          $match: { postId: { $in: postDocs.map(({ _id }) => _id) }, status: "visible" },
        },
        { $group: { _id: "$postId", count: { $sum: 1 } } },
        {
          $unionWith: {
            coll: people.collectionName,
            pipeline: [
              { $match: { _id: { $in: authorIds } } },
              { $project: { author: "$$ROOT" } },
            ],
          },
        },
      ],
      { hint: { postId: 1, status: 1 } },
    )
    .toArray();
  return {
    authors: new Map(rows.flatMap(({ _id, author }) => (author ? [[_id, author]] : []))),
    commentCounts: new Map(rows.map(({ _id, count }) => [_id, count])),
  };
}
