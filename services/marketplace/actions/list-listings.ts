import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, belongsTo, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { type ListingDoc, listMemberBuildings, viewListing } from "../listings/model.ts";
import { loadCoverUrls } from "../listings/photos.ts";
import { listings } from "../repository.ts";

export const listListings = implement(
  "marketplace.listListings",
  async ({ params, actor, store: { db }, now }) => {
    const { buildingId, category, providerId, hidden } = params;
    const filter: Filter<ListingDoc> = {
      ...(category !== undefined && { category }),
      ...(providerId !== undefined && { providerId }),
      ...(hidden
        ? buildHiddenFilter(actor, buildingId)
        : buildAccessFilter(actor, buildingId, providerId !== undefined)),
    };
    const { items, ...page } = await findPage(listings(db), filter, params, (doc) =>
      viewListing(doc, actor),
    );
    const getCoverUrl = await loadCoverUrls(
      db,
      now,
      items.map(({ id }) => id),
    );
    return {
      ...page,
      items: items.map((listing) => ({ ...listing, coverUrl: getCoverUrl(listing.id) })),
    };
  },
);

/**
 * Builds the filter for the listings that are available in the given building, or in any of the caller's buildings.
 * @param includeOwn true to also match the caller's own listings, whatever their status, if no building is given
 * @throws NotFoundError if the caller doesn't belong to the given building
 */
function buildAccessFilter(
  actor: Actor,
  buildingId: string | undefined,
  includeOwn: boolean,
): Filter<ListingDoc> {
  if (buildingId !== undefined) {
    if (!belongsTo(actor, buildingId)) throw new NotFoundError("The building");
    return { openIn: buildingId };
  }
  const buildingIds = listMemberBuildings(actor);
  const availableFilter: Filter<ListingDoc> =
    buildingIds === undefined
      ? { "openIn.0": { $exists: true } }
      : { openIn: { $in: buildingIds } };
  return includeOwn
    ? { $or: [availableFilter, { userId: actor.userId }] }
    : availableFilter;
}

/**
 * Builds the filter for the listings that AI moderation has hidden in the buildings that the caller manages. For a
 * caller who is neither a manager nor an administrator, the filter matches nothing.
 */
function buildHiddenFilter(
  actor: Actor,
  buildingId: string | undefined,
): Filter<ListingDoc> {
  const buildingIds =
    buildingId === undefined ? listMemberBuildings(actor) : [buildingId];
  return {
    hidden: true,
    status: { $ne: "closed" },
    ...(buildingIds && {
      buildingIds: { $in: buildingIds.filter((id) => isManagerOf(actor, id)) },
    }),
  };
}
