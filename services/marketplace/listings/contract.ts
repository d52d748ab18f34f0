/** Declares the events and actions for listings, which are the services that providers offer. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import { byId, command, creation, Id, nullable, oneOf } from "#shared/fields";
import { defineLinkDownload, FileName, Sha256 } from "#shared/files/file-links";
import { MAX_BYTES } from "../documents/schemas.ts";
import {
  Actor,
  Amount,
  CategorySchema,
  RatingSchema,
  UserIdOrNull,
  Version,
} from "../schemas.ts";
import {
  CatalogueSchema,
  ListingSchema,
  ListingStatusSchema,
  offeringFields,
  PhotoSchema,
} from "./schemas.ts";

const listingFields = {
  listingId: Id,
  providerId: Id,
  providerName: Type.String(),
  userId: UserIdOrNull,
  title: Type.String(),
  description: Type.String(),
  category: CategorySchema,
  priceFrom: Amount,
  currency: Type.String(),
  buildingIds: Type.Array(Id, {
    description: "Buildings whose residents can currently request the service.",
  }),
  rating: Type.Optional(RatingSchema),
  revision: Type.Integer({
    description:
      "The version of the listing's text. A result of AI moderation names the version that it is about.",
  }),
  version: Version,
};
const listingErasure = {
  of: "userId",
  blank: { title: "", description: "", providerName: "" },
} as const;

export const listingEvents = {
  /** Published when AI moderation hides a listing, and when a manager approves the listing. */
  "listing.status_changed": event(
    {
      listingId: Id,
      providerId: Id,
      userId: UserIdOrNull,
      title: Type.String(),
      buildingIds: Type.Array(Id),
      from: oneOf("visible", "hidden"),
      to: oneOf("visible", "hidden"),
      actorId: Actor,
      version: Version,
    },
    { personal: { of: "userId", blank: { title: "" } } },
  ),
  /** Published when a listing first becomes available in a building. Creating a draft publishes no event. */
  "service.listing_created": event(listingFields, { personal: listingErasure }),
  "service.listing_updated": event(
    {
      ...listingFields,
      status: ListingStatusSchema,
      formerBuildingIds: Type.Array(Id, {
        description:
          "Buildings in which the service was available earlier, but is not available now.",
      }),
    },
    { personal: listingErasure },
  ),
};

const { title, description, category, priceFrom } = offeringFields;
const optionalFields = Type.Partial(Type.Object(offeringFields)).properties;

export const listingActions = {
  createListing: action({
    summary: "Create a listing, as a draft or published at once",
    access: "user",
    params: {
      ...optionalFields,
      title,
      description,
      category,
      priceFrom,
      status: Type.Optional(oneOf("draft", "published")),
    },
    result: ListingSchema,
    rest: creation("/listings", "/listings/{id}"),
  }),
  listListings: action({
    summary:
      "List the services available where the caller lives or works. providerId selects all services of one provider",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      category: Type.Optional(CategorySchema),
      providerId: Type.Optional(Id),
      hidden: Type.Optional(
        Type.Boolean({
          description:
            "If true, lists only the listings that AI moderation has hidden in the buildings that the caller manages.",
        }),
      ),
      ...pagingParams,
    },
    result: pageOf(CatalogueSchema),
    rest: { method: "GET", path: "/listings" },
  }),
  getListing: action({
    summary: "Show a listing",
    access: "user",
    params: byId,
    result: CatalogueSchema,
    rest: { method: "GET", path: "/listings/{id}" },
  }),
  createPhoto: action({
    summary:
      "Upload a photo of up to 10 MB for one of the caller's services, as the body or as the only file of a form",
    access: "user",
    params: { id: Id, name: FileName, sha256: Sha256 },
    result: PhotoSchema,
    rest: creation("/listings/{id}/photos", "/listings/{listingId}/photos", {
      query: ["name"],
      perMinute: 60,
      upload: { maxBytes: MAX_BYTES },
    }),
  }),
  listPhotos: action({
    summary: "List the photos of a service, with links that work for 15 minutes",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(PhotoSchema),
    rest: { method: "GET", path: "/listings/{id}/photos" },
  }),
  deletePhoto: action({
    summary: "Delete a photo of one of the caller's services",
    access: "user",
    params: { id: Id, photoId: Id },
    rest: { method: "DELETE", path: "/listings/{id}/photos/{photoId}", status: 204 },
  }),
  openPhoto: defineLinkDownload("a photo", "/listing-photos/{token}"),
  approveListing: action({
    summary: "Publish a service that AI moderation has hidden",
    access: "manager",
    params: byId,
    result: ListingSchema,
    rest: command("/listings/{id}/approve"),
  }),
  updateListing: action({
    summary: "Change, publish, pause or close a listing; agreed jobs continue",
    access: "user",
    params: {
      id: Id,
      ...optionalFields,
      area: Type.Optional(nullable(offeringFields.area)),
      status: Type.Optional(ListingStatusSchema),
    },
    result: ListingSchema,
    rest: { method: "PATCH", path: "/listings/{id}" },
  }),
};
