/**
 * The stored type of a listing, which is a service that a provider offers, and pure functions for its changes and
 * permissions.
 */

import type { Static } from "typebox";
import Type from "typebox";
import { type Actor, belongsTo, buildingsOf, isAdmin, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import { ProviderNotAdmittedError } from "../providers/errors.ts";
import { checkVerified, listWorkingBuildings, viewRating } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { listingStates } from "../states.ts";
import { IllegalListingStepError, ListingNotOpenError } from "./errors.ts";
import { ListingSchema, type ListingStatusSchema, offeringFields } from "./schemas.ts";

const Offering = Type.Object(offeringFields);
export type Offering = Static<typeof Offering>;
export type ListingStatus = Static<typeof ListingStatusSchema>;
export type CancellationPolicy = Offering["cancellation"];

export interface ListingDoc extends ResourceDoc, Offering {
  providerId: string;
  providerName: string;
  /** The provider's user id, or null if the provider has deleted their account. */
  userId: string | null;
  status: ListingStatus;
  /**
   * The buildings in which the listing is available now. The listing must be published and not hidden, and the provider
   * must be allowed to work in the building.
   */
  openIn: string[];
  /**
   * All buildings in which the listing has ever been available. Events use this list to tell the search service from
   * which buildings to remove the listing.
   */
  everIn: string[];
  /**
   * True once the listing has been available, which means that other services have been told of it with
   * `service.listing_created`.
   */
  told: boolean;
  hidden: boolean;
  /** The version of the title and description. It starts at 1, and every edit of these fields increases it. */
  revision: number;
  /** The revision that a manager has approved, or null. AI moderation can't hide this revision again. */
  approvedRevision: number | null;
  stars: ProviderDoc["stars"];
}

export type OfferingParams = Pick<
  Offering,
  "title" | "description" | "category" | "priceFrom" | "currency" | "buildingIds"
> &
  Partial<Offering>;

/**
 * The default cancellation policy. The customer gets a full refund until 24 hours before the work, and half until 2
 * hours before.
 */
const DEFAULT_POLICY: CancellationPolicy = [
  { hoursBefore: 24, refundPercent: 100 },
  { hoursBefore: 2, refundPercent: 50 },
];

/**
 * Builds the document of a new listing. To publish the listing at once, the provider must be verified and admitted to
 * its buildings.
 * @throws ProviderNotVerifiedError, ProviderSuspendedError, ProviderNotAdmittedError
 */
export function newListing(
  id: string,
  provider: ProviderDoc,
  params: OfferingParams,
  status: "draft" | "published",
  now: Date,
): ListingDoc {
  const listing: ListingDoc = {
    _id: id,
    providerId: provider._id,
    providerName: provider.name,
    userId: provider.userId,
    area: "",
    cancellation: DEFAULT_POLICY,
    ...params,
    status,
    openIn: [],
    everIn: [],
    told: false,
    hidden: false,
    revision: 1,
    approvedRevision: null,
    stars: provider.stars,
    version: 1,
    createdAt: now,
    updatedAt: now,
  };
  checkMayPublish(listing, provider);
  return updateAvailability(listing, provider);
}

/**
 * Returns the listing with its derived fields updated: the provider's name and rating, and the buildings in which it is
 * available now (`openIn`). These buildings are also added to its history (`everIn`). The flag `told` becomes true the
 * first time that the listing is available anywhere.
 */
export function updateAvailability(
  listing: ListingDoc,
  provider: ProviderDoc,
): ListingDoc {
  const allowedBuildingIds = listWorkingBuildings(provider);
  const status = provider.status === "closed" ? "closed" : listing.status;
  const isAvailable = status === "published" && !listing.hidden;
  const openIn = isAvailable
    ? listing.buildingIds.filter((id) => allowedBuildingIds.includes(id))
    : [];
  return {
    ...listing,
    // A closed provider has deleted their account. The listing's text could identify that person, so it is erased.
    ...(provider.status === "closed" && { title: "", description: "", area: "" }),
    status,
    providerName: provider.name,
    userId: provider.userId,
    stars: provider.stars,
    openIn,
    everIn: [...new Set([...listing.everIn, ...openIn])],
    told: listing.told || openIn.length > 0,
  };
}

function checkMayPublish(
  { buildingIds, status }: ListingDoc,
  provider: ProviderDoc,
): void {
  if (status !== "published") return;
  checkVerified(provider);
  if (
    buildingIds.length === 0 ||
    buildingIds.some((id) => !provider.admittedIds.includes(id))
  )
    throw new ProviderNotAdmittedError();
}

/**
 * Applies a provider's changes to their listing, including a change of status, and recomputes where the listing is
 * available.
 * @throws IllegalListingStepError, ProviderNotVerifiedError, ProviderSuspendedError, ProviderNotAdmittedError
 */
export function changeListing(
  listing: ListingDoc,
  provider: ProviderDoc,
  changes: Partial<Offering> & { status?: ListingStatus },
  now: Date,
): ListingDoc {
  const { status = listing.status } = changes;
  const allowedStatuses = listingStates.steps[listing.status];
  const isStatusChange = status !== listing.status;
  if (
    listing.status === "closed" ||
    (isStatusChange && !allowedStatuses.includes(status))
  )
    throw new IllegalListingStepError(listing.status, status, allowedStatuses);
  // A new title or description makes a hidden listing visible again, and gets a new revision for AI moderation to
  // check.
  const isRewritten = changes.title !== undefined || changes.description !== undefined;
  const moderationFields = {
    hidden: listing.hidden && !isRewritten,
    revision: listing.revision + (isRewritten ? 1 : 0),
  };
  const after = revise(listing, now, { ...changes, ...moderationFields, status });
  checkMayPublish(after, provider);
  return updateAvailability(after, provider);
}

/**
 * Hides a listing that AI moderation has flagged, until the provider rewrites it or a manager approves it.
 * @returns undefined if the listing is already hidden, its title or description has been edited since `revision`, or it
 * was approved in that revision
 */
export function hideFlaggedListing(
  listing: ListingDoc,
  provider: ProviderDoc,
  revision: number,
  now: Date,
): ListingDoc | undefined {
  const { hidden, approvedRevision } = listing;
  if (hidden || listing.revision !== revision || approvedRevision === revision)
    return undefined;
  return updateAvailability(revise(listing, now, { hidden: true }), provider);
}

export function approve(
  listing: ListingDoc,
  provider: ProviderDoc,
  now: Date,
): ListingDoc {
  const { revision: approvedRevision } = listing;
  return updateAvailability(
    revise(listing, now, { hidden: false, approvedRevision }),
    provider,
  );
}

/**
 * Checks that customers can request the listing, which must be published and not hidden by moderation.
 * @throws ListingNotOpenError
 */
export function checkRequestable({
  status,
  hidden,
}: Pick<ListingDoc, "status" | "hidden">): void {
  if (status !== "published" || hidden)
    throw new ListingNotOpenError(hidden ? "hidden" : status);
}

export const canModerate = ({ buildingIds }: ListingDoc, actor: Actor): boolean =>
  isAdmin(actor) || buildingIds.some((id) => isManagerOf(actor, id));

/**
 * Returns whether the actor may read a listing. Members of a building in which the listing has ever been available
 * (`everIn`) can still read it, because their quotes may refer to it. A hidden listing is readable only by its provider
 * and its moderators.
 */
export const canSee = (listing: ListingDoc, actor: Actor): boolean =>
  listing.userId === actor.userId ||
  canModerate(listing, actor) ||
  (!listing.hidden && listing.everIn.some((id) => belongsTo(actor, id)));

/**
 * Returns the buildings in which the caller is a resident or staff. Returns undefined for an administrator, who has
 * access to all buildings.
 */
export function listMemberBuildings(actor: Actor): string[] | undefined {
  const ids = buildingsOf(actor, "visit");
  return ids === "all" ? undefined : ids.filter((id) => belongsTo(actor, id));
}

export const viewListing = viewOf(ListingSchema, (doc: ListingDoc, actor: Actor) => ({
  buildingIds:
    doc.userId === actor.userId
      ? doc.buildingIds
      : doc.openIn.filter((id) => belongsTo(actor, id)),
  rating: viewRating(doc.stars),
}));
