/** The actions that create, list, revoke and read calendar feeds. */

import type { Filter } from "mongodb";
import type { Call } from "#backbone";
import { DAY_MS, earlier, NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { TooManyFeedsError } from "../../errors.ts";
import { type BookingDoc, RELEASED_STATUSES } from "../../model.ts";
import { bookings, feeds, findResource, resources } from "../../repository.ts";
import type { BookableResourceDoc } from "../../resources/resource.ts";
import {
  buildFeedUrls,
  FEED_HISTORY_DAYS,
  type FeedDoc,
  hashToken,
  MAX_FEEDS_PER_USER,
  newToken,
  renderFeed,
  viewFeed,
} from "../feed.ts";

/** The maximum number of bookings in a calendar feed. It is more than a person books in a year. */
const MAX_FEED_EVENTS = 2_000;

export const createFeed = implement(
  "booking.createFeed",
  async ({ params, actor, store, now, deps }) => {
    const { resourceId = null } = params;
    if (resourceId !== null) await findResource(store.db, resourceId, actor);
    const token = newToken();
    const { userId } = actor;
    const feed: FeedDoc = {
      _id: newId(),
      userId,
      resourceId,
      tokenHash: hashToken(token),
      createdAt: now,
    };
    return store.inTransaction(async (tx) => {
      const feedCollection = feeds(tx);
      const limit = { collection: feeds, per: { userId }, most: MAX_FEEDS_PER_USER };
      if (!(await canAddWithinLimit(tx, limit)))
        throw new TooManyFeedsError(MAX_FEEDS_PER_USER);
      feedCollection.later.insertOne(feed);
      return { ...viewFeed(feed), ...buildFeedUrls(deps.baseUrl, token) };
    });
  },
);

export const listFeeds = implement("booking.listFeeds", ({ params, actor, store }) =>
  findPage(feeds(store.db), { userId: actor.userId }, params, viewFeed),
);

export const deleteFeed = implement("booking.deleteFeed", ({ params, actor, store }) =>
  store.inTransaction(async (tx) => {
    const { deletedCount } = await feeds(tx).deleteOne({
      _id: params.id,
      userId: actor.userId,
    });
    if (deletedCount === 0) throw new NotFoundError("The calendar feed");
    return {};
  }),
);

export const readFeed = implement(
  "booking.readFeed",
  async ({ params, store: { db }, now, call }) => {
    const feed = await feeds(db).findOne({ tokenHash: hashToken(params.token) });
    if (!feed) throw new NotFoundError("The calendar");
    const { resourceId, userId } = feed;
    const resource =
      resourceId === null ? null : await resources(db).findOne({ _id: resourceId });
    if (
      resourceId !== null &&
      !(resource && (await maySeeResource(call, userId, resource)))
    )
      throw new NotFoundError("The calendar");
    const ownerFilter: Filter<BookingDoc> = resource
      ? { resourceId: resource._id }
      : { userId };
    const recentFilter = {
      to: { $gt: earlier(now, FEED_HISTORY_DAYS * DAY_MS) },
      status: { $nin: [...RELEASED_STATUSES] },
    };
    const feedBookings = await bookings(db)
      .find(
        { ...ownerFilter, ...recentFilter },
        { sort: { from: 1 }, limit: MAX_FEED_EVENTS },
      )
      .toArray();
    return { ics: renderFeed(feedBookings, resource) };
  },
);

/**
 * Returns whether the feed's owner still lives or works in the resource's building. It is checked on every read, so
 * that the feed stops working when its owner leaves.
 */
async function maySeeResource(
  call: Call,
  userId: string,
  { buildingId }: BookableResourceDoc,
): Promise<boolean> {
  const { unitIds } = await call("residency.homes", { userId, buildingId });
  if (unitIds.length > 0) return true;
  return (await call("iam.hasRole", { userId, buildingId, roles: ["manager", "staff"] }))
    .allowed;
}
