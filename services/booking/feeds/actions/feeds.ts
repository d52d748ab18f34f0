/** Calendar feeds: create, list, revoke, read. */

import type { Filter } from "mongodb";
import type { Call } from "#backbone";
import { DAY_MS, earlier, NotFoundError, newId } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { hasRoom } from "#shared/mongo/limits";
import { TooManyFeedsError } from "../../errors.ts";
import { type BookingDoc, RELEASED } from "../../model.ts";
import { bookings, feeds, findResource, resources } from "../../repository.ts";
import type { BookableDoc } from "../../resources/resource.ts";
import {
  addressesOf,
  type FeedDoc,
  feedOf,
  hashOf,
  MOST_FEEDS,
  newToken,
  PAST_DAYS,
  viewFeed,
} from "../feed.ts";

/** More than anybody books in a year. */
const MOST_EVENTS = 2_000;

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
      tokenHash: hashOf(token),
      createdAt: now,
    };
    return store.inTransaction(async (tx) => {
      const own = feeds(tx);
      const limit = { collection: feeds, per: { userId }, most: MOST_FEEDS };
      if (!(await hasRoom(tx, limit))) throw new TooManyFeedsError(MOST_FEEDS);
      await own.insertOne(feed);
      return { ...viewFeed(feed), ...addressesOf(deps.home, token) };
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
    const feed = await feeds(db).findOne({ tokenHash: hashOf(params.token) });
    if (!feed) throw new NotFoundError("The calendar");
    const { resourceId, userId } = feed;
    const resource =
      resourceId === null ? null : await resources(db).findOne({ _id: resourceId });
    if (resourceId !== null && !(resource && (await maySee(call, userId, resource))))
      throw new NotFoundError("The calendar");
    const whose: Filter<BookingDoc> = resource
      ? { resourceId: resource._id }
      : { userId };
    const since = {
      to: { $gt: earlier(now, PAST_DAYS * DAY_MS) },
      status: { $nin: [...RELEASED] },
    };
    const found = await bookings(db)
      .find({ ...whose, ...since }, { sort: { from: 1 }, limit: MOST_EVENTS })
      .toArray();
    return { ics: feedOf(found, resource) };
  },
);

/** People who have left the building can no longer read its calendars. */
async function maySee(
  call: Call,
  userId: string,
  { buildingId }: BookableDoc,
): Promise<boolean> {
  const { unitIds } = await call("residency.homes", { userId, buildingId });
  if (unitIds.length > 0) return true;
  return (await call("iam.hasRole", { userId, buildingId, roles: ["manager", "staff"] }))
    .allowed;
}
