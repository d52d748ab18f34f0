import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, belongsTo, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type ListingDoc, placesOf, viewListing } from "../listings/model.ts";
import { coversOf } from "../listings/photos.ts";
import { listings } from "../repository.ts";

export const listListings = implement(
  "marketplace.listListings",
  async ({ params, actor, store: { db }, now }) => {
    const { buildingId, category, providerId, hidden } = params;
    const filter: Filter<ListingDoc> = {
      ...(category !== undefined && { category }),
      ...(providerId !== undefined && { providerId }),
      ...(hidden
        ? toApprove(actor, buildingId)
        : visible(actor, buildingId, providerId !== undefined)),
    };
    const { items, ...page } = await findPage(listings(db), filter, params, (doc) =>
      viewListing(doc, actor),
    );
    const cover = await coversOf(
      db,
      now,
      items.map(({ id }) => id),
    );
    return { ...page, items: items.map((one) => ({ ...one, coverUrl: cover(one.id) })) };
  },
);

/** Providers see all their own listings. @throws NotFoundError unless it is one of the caller's buildings */
function visible(
  actor: Actor,
  buildingId: string | undefined,
  ofProvider: boolean,
): Filter<ListingDoc> {
  if (buildingId !== undefined) {
    if (!belongsTo(actor, buildingId)) throw new NotFoundError("The building");
    return { openIn: buildingId };
  }
  const places = placesOf(actor);
  const open: Filter<ListingDoc> =
    places === undefined
      ? { "openIn.0": { $exists: true } }
      : { openIn: { $in: places } };
  return ofProvider ? { $or: [open, { userId: actor.userId }] } : open;
}

/** For anybody but managers and administrators, nothing fits. */
function toApprove(actor: Actor, buildingId: string | undefined): Filter<ListingDoc> {
  const places = buildingId === undefined ? placesOf(actor) : [buildingId];
  return {
    hidden: true,
    status: { $ne: "closed" },
    ...(places && {
      buildingIds: { $in: places.filter((id) => isManagerOf(actor, id)) },
    }),
  };
}
