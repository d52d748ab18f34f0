/** Schemas for listings, which are the services that providers offer, and for their photos. */
import Type from "typebox";
import { Id, line, oneOf, resource, text } from "#shared/fields";
import { linkFields } from "#shared/files/file-links";
import {
  Amount,
  CategorySchema,
  CurrencyParam,
  PolicySchema,
  Price,
  RatingSchema,
  UserIdOrNull,
} from "../schemas.ts";

export const ListingStatusSchema = oneOf("draft", "published", "paused", "closed");

/** The fields of a listing that the provider enters. */
export const offeringFields = {
  title: line(140),
  description: text(5_000),
  category: CategorySchema,
  priceFrom: Price,
  currency: CurrencyParam,
  area: line(200),
  buildingIds: Type.Array(Id, {
    minItems: 1,
    maxItems: 50,
    uniqueItems: true,
    description:
      "The buildings in which to offer the service. Each must have admitted the provider. The default is all buildings that have admitted the provider.",
  }),
  cancellation: PolicySchema,
};

export const PhotoSchema = Type.Object({
  ...resource,
  listingId: Id,
  name: Type.String(),
  type: Type.String({ description: "Media type, detected from the content." }),
  bytes: Type.Integer(),
  ...linkFields,
});

export const ListingSchema = Type.Object({
  ...resource,
  providerId: Id,
  providerName: Type.String(),
  userId: UserIdOrNull,
  title: Type.String(),
  description: Type.String(),
  category: CategorySchema,
  priceFrom: Amount,
  currency: Type.String(),
  area: Type.String({
    description: "Where the provider works, and how far they travel.",
  }),
  buildingIds: Type.Array(Id, {
    description: "The caller's buildings in which the service is currently available.",
  }),
  cancellation: PolicySchema,
  status: ListingStatusSchema,
  hidden: Type.Boolean({
    description:
      "Whether AI moderation has hidden the listing. Only the provider and managers can see a hidden listing, until its text is changed or approved.",
  }),
  rating: RatingSchema,
});

/** A listing as the catalogue returns it, with a link to its cover photo. */
export const CatalogueSchema = Type.Object({
  ...ListingSchema.properties,
  coverUrl: Type.Union([Type.String(), Type.Null()], {
    description:
      "A link to a thumbnail of the listing's first photo, or null if it has no photo. The link expires.",
  }),
});
