/** Declares the events and actions for providers, their documents, and a building's marketplace settings. */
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
  RatingSchema,
  UserIdOrNull,
  Version,
} from "../schemas.ts";
import { ProviderSchema, ProviderStatusSchema, profileFields } from "./schemas.ts";

const Reason = text(1_000);
const Categories = Type.Array(CategorySchema);
const WorkingBuildingIds = Type.Array(Id, {
  description: "Buildings in which the provider may currently work.",
});

export const providerEvents = {
  /** Published 30 days before a provider's document expires, so that the provider can be reminded to replace it. */
  "provider_document.expiring": event({
    documentId: Id,
    providerId: Id,
    userId: UserIdOrNull,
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
        description: "Buildings in which the provider wants to work.",
      }),
      version: Version,
    },
    { personal: { of: "userId", blank: { name: "", description: "" } } },
  ),
  "provider.verified": event({
    providerId: Id,
    userId: Id,
    buildingIds: WorkingBuildingIds,
    actorId: Actor,
    version: Version,
  }),
  /**
   * Published for every change of a provider, in addition to any more specific event. The `iam` service updates the
   * provider's roles from it, and the `search` service updates its index.
   */
  "provider.updated": event(
    {
      providerId: Id,
      userId: UserIdOrNull,
      name: Type.String(),
      description: Type.String(),
      categories: Categories,
      status: ProviderStatusSchema,
      buildingIds: WorkingBuildingIds,
      formerBuildingIds: Type.Array(Id, {
        description:
          "Buildings in which the provider was allowed to work earlier, but is not allowed now.",
      }),
      rating: Type.Optional(RatingSchema),
      actorId: Actor,
      version: Version,
    },
    { personal: { of: "userId", blank: { name: "", description: "" } } },
  ),
  /**
   * Published when some buildings suspend or reject a provider, or lift such a decision, while the provider's overall
   * status stays the same.
   */
  "admission.status_changed": event(
    {
      providerId: Id,
      userId: UserIdOrNull,
      buildingIds: Type.Array(Id, {
        description: "The buildings to which the decision applies.",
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
      userId: UserIdOrNull,
      name: Type.String(),
      buildingIds: Type.Array(Id, {
        description: "Buildings in which the provider wants to work.",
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

const { name, categories, buildingIds } = profileFields;
const optionalFields = Type.Partial(Type.Object(profileFields)).properties;

export const MarketSettingsSchema = Type.Object({
  ...resource,
  currency: Type.String({
    description:
      "Currency for payments (ISO 4217), part of the building's billing settings.",
  }),
  commissionRate: Type.Integer({
    description:
      "The part of each job's price that the building keeps, in basis points: 1000 is 10 %.",
  }),
});

export const providerActions = {
  createProvider: action({
    summary:
      "Register as a service provider. The profile is a draft until it is submitted",
    access: "user",
    params: { ...optionalFields, name, categories, buildingIds },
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
        Type.Boolean({
          description: "If true, lists only the caller's own provider profile.",
        }),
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
    summary: "Show a provider",
    access: "user",
    params: byId,
    result: ProviderSchema,
    rest: { method: "GET", path: "/providers/{id}" },
  }),
  updateProvider: action({
    summary:
      "Change the caller's profile. The provider leaves buildings that are removed from it immediately",
    access: "user",
    worksWhenRetired: true,
    params: {
      id: Id,
      ...optionalFields,
      description: Type.Optional(nullable(profileFields.description)),
    },
    result: ProviderSchema,
    rest: { method: "PATCH", path: "/providers/{id}" },
  }),
  submitProvider: action({
    summary:
      "Submit a provider's profile to the managers of its buildings for verification",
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
    worksWhenRetired: true,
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
    result: MarketSettingsSchema,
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
          "The part of each job's price that the building keeps, in basis points: 1000 is 10 %.",
        ),
      ),
    },
    result: MarketSettingsSchema,
    rest: { method: "PATCH", path: "/buildings/{id}/marketplace" },
  }),
};
