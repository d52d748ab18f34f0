/** The contract for providers. */
import Type from "typebox";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action, event } from "#shared/contract";
import {
  byId,
  command,
  creation,
  Id,
  nullable,
  oneOf,
  resource,
  Time,
  text,
} from "#shared/fields";
import { DocumentSchema, MAX_BYTES, uploadFields } from "../documents/schemas.ts";
import {
  Actor,
  BasisPoints,
  CategorySchema,
  Person,
  RatingSchema,
  Version,
} from "../schemas.ts";
import { ProviderSchema, ProviderStatusSchema, profile } from "./schemas.ts";

const Reason = text(1_000);
const Categories = Type.Array(CategorySchema);
const WorksIn = Type.Array(Id, {
  description: "Buildings in which they may currently work.",
});

export const providerEvents = {
  /** Published 30 days before the document expires. */
  "provider_document.expiring": event({
    documentId: Id,
    providerId: Id,
    userId: Person,
    name: Type.String(),
    expiresAt: Time,
  }),
  "provider.created": event(
    {
      providerId: Id,
      userId: Id,
      name: Type.String(),
      description: Type.String(),
      categories: Categories,
      buildingIds: Type.Array(Id, {
        description: "Buildings in which they want to work.",
      }),
      version: Version,
    },
    { personal: { of: "userId", blank: { name: "", description: "" } } },
  ),
  "provider.verified": event({
    providerId: Id,
    userId: Id,
    buildingIds: WorksIn,
    actorId: Actor,
    version: Version,
  }),
  /** Published for every change, in addition to more specific events. iam and search use it. */
  "provider.updated": event(
    {
      providerId: Id,
      userId: Person,
      name: Type.String(),
      description: Type.String(),
      categories: Categories,
      status: ProviderStatusSchema,
      buildingIds: WorksIn,
      formerBuildingIds: Type.Array(Id, {
        description: "Buildings in which they may no longer work.",
      }),
      rating: Type.Optional(RatingSchema),
      actorId: Actor,
      version: Version,
    },
    { personal: { of: "userId", blank: { name: "", description: "" } } },
  ),
  /** A decision for some buildings that leaves the provider's own status as it is. */
  "admission.status_changed": event(
    {
      providerId: Id,
      userId: Person,
      buildingIds: Type.Array(Id, {
        description: "Buildings in which the decision holds.",
      }),
      to: oneOf("verified", "suspended", "rejected"),
      reason: nullable(Type.String()),
      actorId: Actor,
      version: Version,
    },
    { personal: { of: "userId", blank: { reason: null } } },
  ),
  "provider.status_changed": event(
    {
      providerId: Id,
      userId: Person,
      name: Type.String(),
      buildingIds: Type.Array(Id, {
        description: "Buildings in which they want to work.",
      }),
      from: ProviderStatusSchema,
      to: ProviderStatusSchema,
      reason: nullable(Type.String()),
      actorId: Actor,
      version: Version,
    },
    { personal: { of: "userId", blank: { name: "", reason: null } } },
  ),
};

const { name, categories, buildingIds } = profile;
const changes = Type.Partial(Type.Object(profile)).properties;

export const PlaceSchema = Type.Object({
  ...resource,
  currency: Type.String({
    description:
      "Currency for payments (ISO 4217), part of the building's billing settings.",
  }),
  commissionRate: Type.Integer({
    description: "The platform's part of each price, in basis points.",
  }),
});

export const providerActions = {
  createProvider: action({
    summary:
      "Register as a service provider. The profile is a draft until it is submitted",
    access: "user",
    params: { ...changes, name, categories, buildingIds },
    result: ProviderSchema,
    rest: creation("/providers", "/providers/{id}"),
  }),
  listProviders: action({
    summary:
      "List the providers who work where the caller lives or works. Managers also see applicants",
    access: "user",
    params: {
      buildingId: Type.Optional(Id),
      status: Type.Optional(ProviderStatusSchema),
      mine: Type.Optional(
        Type.Boolean({ description: "true: only the caller's own profile." }),
      ),
      ...pagingParams,
    },
    result: pageOf(ProviderSchema),
    rest: { method: "GET", path: "/providers" },
  }),
  isProvider: action({
    summary: "Whether a user is a verified provider",
    access: "internal",
    params: { userId: Id },
    result: Type.Object({ isVerified: Type.Boolean() }),
  }),
  getProvider: action({
    summary: "One provider",
    access: "user",
    params: byId,
    result: ProviderSchema,
    rest: { method: "GET", path: "/providers/{id}" },
  }),
  updateProvider: action({
    summary:
      "Change the caller's profile. The provider leaves buildings that are removed from it immediately",
    access: "user",
    params: { id: Id, ...changes },
    result: ProviderSchema,
    rest: { method: "PATCH", path: "/providers/{id}" },
  }),
  submitProvider: action({
    summary: "Ask the managers of the buildings for verification",
    access: "user",
    params: byId,
    result: ProviderSchema,
    rest: command("/providers/{id}/submit"),
  }),
  verifyProvider: action({
    summary:
      "Verify a provider and admit them to the caller's buildings, or lift a suspension there",
    access: "manager",
    params: byId,
    result: ProviderSchema,
    rest: command("/providers/{id}/verify"),
  }),
  rejectProvider: action({
    summary: "Reject a provider who waits for verification, for the caller's buildings",
    access: "manager",
    params: { id: Id, reason: Reason },
    result: ProviderSchema,
    rest: command("/providers/{id}/reject"),
  }),
  suspendProvider: action({
    summary:
      "Suspend a provider from new work in the caller's buildings until they are verified there again",
    access: "manager",
    params: { id: Id, reason: Reason },
    result: ProviderSchema,
    rest: command("/providers/{id}/suspend"),
  }),
  admitProvider: action({
    summary: "Admit a verified provider to a building",
    access: "manager",
    params: { id: Id, buildingId: Id },
    result: ProviderSchema,
    rest: command("/providers/{id}/admit"),
  }),
  dismissProvider: action({
    summary: "Stop a provider from taking new work in a building; agreed jobs continue",
    access: "manager",
    params: { id: Id, buildingId: Id },
    result: ProviderSchema,
    rest: command("/providers/{id}/dismiss"),
  }),
  createDocument: action({
    summary:
      "Upload a document for the managers, such as a trade licence or insurance: PDF or picture of up to 10 MB as the body",
    access: "user",
    params: { id: Id, ...uploadFields },
    result: DocumentSchema,
    rest: creation(
      "/providers/{id}/documents",
      "/providers/{providerId}/documents/{id}",
      {
        query: ["name", "kind", "expiresAt"],
        perMinute: 60,
        upload: { maxBytes: MAX_BYTES },
      },
    ),
  }),
  listDocuments: action({
    summary: "List a provider's documents, for the provider and the managers who decide",
    access: "user",
    params: { id: Id, ...pagingParams },
    result: pageOf(DocumentSchema),
    rest: { method: "GET", path: "/providers/{id}/documents" },
  }),
  getDocument: action({
    summary: "Download a document",
    access: "user",
    params: { id: Id, documentId: Id },
    result: Type.Unknown(),
    rest: {
      method: "GET",
      path: "/providers/{id}/documents/{documentId}",
      download: true,
    },
  }),
  deleteDocument: action({
    summary: "Delete one of the caller's documents",
    access: "user",
    params: { id: Id, documentId: Id },
    rest: {
      method: "DELETE",
      path: "/providers/{id}/documents/{documentId}",
      status: 204,
    },
  }),
  getPlace: action({
    summary: "Show the currency and commission of a building's marketplace",
    access: "user",
    params: byId,
    result: PlaceSchema,
    rest: { method: "GET", path: "/buildings/{id}/marketplace" },
  }),
  updatePlace: action({
    summary: "Set the commission of a building's marketplace. Agreed jobs keep theirs",
    access: "manager",
    params: {
      id: Id,
      commissionRate: Type.Optional(
        BasisPoints(
          5_000,
          "The platform's part of each price, in basis points: 1000 is 10 %.",
        ),
      ),
    },
    result: PlaceSchema,
    rest: { method: "PATCH", path: "/buildings/{id}/marketplace" },
  }),
};
