/** Types and rules for listings. */

import type { Static } from "typebox";
import Type from "typebox";
import { type Actor, belongsTo, buildingsOf, isAdmin, isManagerOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import { ProviderNotAdmittedError } from "../providers/errors.ts";
import { checkWorking, viewRating, worksIn } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { listingStates } from "../states.ts";
import { IllegalListingStepError, ListingNotOpenError } from "./errors.ts";
import { ListingSchema, type ListingStatusSchema, offering } from "./schemas.ts";

const Offering = Type.Object(offering);
export type Offering = Static<typeof Offering>;
export type ListingStatus = Static<typeof ListingStatusSchema>;
export type Policy = Offering["cancellation"];

export interface ListingDoc extends ResourceDoc, Offering {
  providerId: string;
  providerName: string;
  /** The provider's account. null: it was deleted. */
  userId: string | null;
  status: ListingStatus;
  /** Buildings in which it is currently available: it is published, and the provider is admitted. */
  openIn: string[];
  /** Buildings in which it was ever available. search must remove it there. */
  everIn: string[];
  /** It has been published at least once. */
  told: boolean;
  hidden: boolean;
  /** Version of the text, from 1. */
  revision: number;
  /** Version approved by a manager. null: none. */
  approvedRevision: number | null;
  stars: ProviderDoc["stars"];
}

export type OfferingParams = Pick<
  Offering,
  "title" | "description" | "category" | "priceFrom" | "currency" | "buildingIds"
> &
  Partial<Offering>;

/** Full refund until a day before, half until two hours before. */
const DEFAULT_POLICY: Policy = [
  { hoursBefore: 24, refundPercent: 100 },
  { hoursBefore: 2, refundPercent: 50 },
];

/** @throws ProviderNotVerifiedError, ProviderSuspendedError, ProviderNotAdmittedError */
export function newListing(
  id: string,
  provider: ProviderDoc,
  asked: OfferingParams,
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
    ...asked,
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
  checkPlaces(listing, provider);
  return placed(listing, provider);
}

/** Updates the availability according to the provider's status. */
export function placed(listing: ListingDoc, provider: ProviderDoc): ListingDoc {
  const allowed = worksIn(provider);
  const status = provider.status === "closed" ? "closed" : listing.status;
  const open = status === "published" && !listing.hidden;
  const openIn = open ? listing.buildingIds.filter((id) => allowed.includes(id)) : [];
  return {
    ...listing,
    // The account is deleted, and a listing's text says who offers it.
    ...(provider.status === "closed" && { title: "", description: "" }),
    status,
    providerName: provider.name,
    userId: provider.userId,
    stars: provider.stars,
    openIn,
    everIn: [...new Set([...listing.everIn, ...openIn])],
    told: listing.told || openIn.length > 0,
  };
}

function checkPlaces({ buildingIds, status }: ListingDoc, provider: ProviderDoc): void {
  if (status !== "published") return;
  checkWorking(provider);
  if (
    buildingIds.length === 0 ||
    buildingIds.some((id) => !provider.admittedIds.includes(id))
  )
    throw new ProviderNotAdmittedError();
}

/** @throws IllegalListingStepError, ProviderNotVerifiedError, ProviderSuspendedError, ProviderNotAdmittedError */
export function changeListing(
  listing: ListingDoc,
  provider: ProviderDoc,
  changes: Partial<Offering> & { status?: ListingStatus },
  now: Date,
): ListingDoc {
  const { status = listing.status } = changes;
  const legal = listingStates.steps[listing.status];
  const isStep = status !== listing.status;
  if (listing.status === "closed" || (isStep && !legal.includes(status)))
    throw new IllegalListingStepError(listing.status, status, legal);
  // A new text is moderated again.
  const isRewritten = changes.title !== undefined || changes.description !== undefined;
  const text = {
    hidden: listing.hidden && !isRewritten,
    revision: listing.revision + (isRewritten ? 1 : 0),
  };
  const after = revise(listing, now, { ...changes, ...text, status });
  checkPlaces(after, provider);
  return placed(after, provider);
}

/**
 * Hides a text that AI doubts until it is rewritten or a manager approves it. @returns undefined if the result is for
 * an earlier version
 */
export function doubt(
  listing: ListingDoc,
  provider: ProviderDoc,
  revision: number,
  now: Date,
): ListingDoc | undefined {
  const { hidden, approvedRevision } = listing;
  if (hidden || listing.revision !== revision || approvedRevision === revision)
    return undefined;
  return placed(revise(listing, now, { hidden: true }), provider);
}

export function approve(
  listing: ListingDoc,
  provider: ProviderDoc,
  now: Date,
): ListingDoc {
  const { revision: approvedRevision } = listing;
  return placed(revise(listing, now, { hidden: false, approvedRevision }), provider);
}

/** @throws ListingNotOpenError */
export function checkOpen({
  status,
  hidden,
}: Pick<ListingDoc, "status" | "hidden">): void {
  if (status !== "published" || hidden)
    throw new ListingNotOpenError(hidden ? "hidden" : status);
}

export const isJudge = ({ buildingIds }: ListingDoc, actor: Actor): boolean =>
  isAdmin(actor) || buildingIds.some((id) => isManagerOf(actor, id));

/** Listings remain readable in buildings where they were available, because existing quotes refer to them. */
export const canSee = (listing: ListingDoc, actor: Actor): boolean =>
  listing.userId === actor.userId ||
  isJudge(listing, actor) ||
  (!listing.hidden && listing.everIn.some((id) => belongsTo(actor, id)));

/** Buildings in which the caller lives or works. undefined: all. */
export function placesOf(actor: Actor): string[] | undefined {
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
