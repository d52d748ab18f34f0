/** Pure functions for a provider's profile, the managers' decisions about a provider, and who may see a provider. */

import type { Static } from "typebox";
import { type Actor, belongsTo, isAdmin, isManagerOf } from "#shared/actor";
import { revise } from "#shared/revise";
import { viewOf } from "#shared/view";
import type { CategorySchema } from "../schemas.ts";
import { providerStates } from "../states.ts";
import {
  AdmissionNotAskedError,
  IllegalProviderStepError,
  NotProviderStepError,
  OwnProviderError,
  ProviderNotVerifiedError,
  ProviderSuspendedError,
} from "./errors.ts";
import {
  computeVisibleStatus,
  findObjection,
  listVisibleObjections,
  withObjections,
  withoutObjections,
} from "./objections.ts";
import type { Objection, Profile, ProviderDoc, ProviderStatus } from "./provider.ts";
import { ProviderSchema } from "./schemas.ts";

export type Category = Static<typeof CategorySchema>;

export type ProfileParams = Pick<Profile, "name" | "categories" | "buildingIds"> &
  Partial<Profile>;

export const newProvider = (
  id: string,
  userId: string,
  params: ProfileParams,
  now: Date,
): ProviderDoc => ({
  _id: id,
  userId,
  description: "",
  email: null,
  phone: null,
  business: null,
  ...params,
  admittedIds: [],
  everIds: [],
  status: "draft",
  reason: null,
  stars: { count: 0, sum: 0 },
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/**
 * Returns the buildings in which the provider may currently work. The provider must be verified, and the building must
 * have admitted the provider and not have suspended or rejected them.
 */
export const listWorkingBuildings = (
  provider: Pick<ProviderDoc, "status" | "admittedIds" | "objections">,
): string[] =>
  provider.status === "verified"
    ? provider.admittedIds.filter((id) => !findObjection(provider, id))
    : [];

const reviseProvider = (
  provider: ProviderDoc,
  changes: Partial<ProviderDoc>,
  now: Date,
): ProviderDoc => {
  const after = revise(provider, now, changes);
  return {
    ...after,
    everIds: [...new Set([...after.everIds, ...listWorkingBuildings(after)])],
  };
};

/**
 * Applies a provider's changes to their profile. If the provider removes a building from `buildingIds`, the admission
 * to that building ends at once.
 */
export function changeProfile(
  provider: ProviderDoc,
  changes: Partial<Profile>,
  now: Date,
): ProviderDoc {
  const buildingIds = changes.buildingIds ?? provider.buildingIds;
  const admittedIds = provider.admittedIds.filter((id) => buildingIds.includes(id));
  return reviseProvider(provider, { ...changes, admittedIds }, now);
}

/**
 * Checks that the state machine allows a provider's status to change in this way.
 * @throws IllegalProviderStepError
 */
function checkTransition(from: ProviderStatus, to: ProviderStatus): void {
  const allowedStatuses = providerStates.steps[from];
  if (!allowedStatuses.includes(to))
    throw new IllegalProviderStepError(from, to, allowedStatuses);
}

/**
 * Returns the provider with a new overall status and the reason for it.
 * @throws IllegalProviderStepError if the state machine doesn't allow this change of status
 */
export function withStatus(
  provider: ProviderDoc,
  to: ProviderStatus,
  reason: string | null,
  now: Date,
): ProviderDoc {
  checkTransition(provider.status, to);
  return reviseProvider(provider, { status: to, reason }, now);
}

/**
 * Submits a profile for verification. Earlier rejections by the profile's buildings are cleared, so that their managers
 * decide again.
 * @throws IllegalProviderStepError
 */
export function submitForReview(provider: ProviderDoc, now: Date): ProviderDoc {
  const objections = withoutObjections(provider, provider.buildingIds);
  return withStatus({ ...provider, objections }, "pending_review", null, now);
}

const filterManaged = (actor: Actor, ids: readonly string[]): string[] =>
  ids.filter((id) => isManagerOf(actor, id));

/**
 * Checks that a manager is not deciding about their own provider profile.
 * @throws OwnProviderError
 */
function checkNotSelf(provider: ProviderDoc, actor: Actor): void {
  if (provider.userId === actor.userId) throw new OwnProviderError();
}

/**
 * Verifies a provider, and admits them to each building that they have applied to and that the actor manages. Any
 * suspension or rejection (objection) by these buildings is lifted.
 * @throws OwnProviderError, IllegalProviderStepError
 */
export function verify(provider: ProviderDoc, actor: Actor, now: Date): ProviderDoc {
  checkNotSelf(provider, actor);
  const managedIds = filterManaged(actor, provider.buildingIds);
  const admittedProvider = {
    ...provider,
    admittedIds: [...new Set([...provider.admittedIds, ...managedIds])],
    objections: withoutObjections(provider, managedIds),
  };
  const onlyLiftsObjections =
    provider.status === "verified" &&
    managedIds.some((id) => findObjection(provider, id));
  return onlyLiftsObjections
    ? reviseProvider(admittedProvider, {}, now)
    : withStatus(admittedProvider, "verified", null, now);
}

/**
 * Records that some buildings suspend or reject the provider. The provider's overall status becomes `suspended` once
 * every building that admitted the provider has objected. It becomes `rejected` once every building that the provider
 * applied to has objected.
 * @param buildingIds the buildings to which the decision applies
 * @throws IllegalProviderStepError
 */
export function addObjections(
  provider: ProviderDoc,
  buildingIds: readonly string[],
  decision: Omit<Objection, "buildingId">,
  now: Date,
): ProviderDoc {
  const { status, reason } = decision;
  checkTransition(provider.status, status);
  const after = {
    ...provider,
    objections: withObjections(provider, buildingIds, decision),
  };
  const relevantIds = status === "suspended" ? after.admittedIds : after.buildingIds;
  return relevantIds.every((id) => findObjection(after, id))
    ? withStatus(after, status, reason, now)
    : reviseProvider(after, {}, now);
}

/**
 * Returns a function with which a manager rejects or suspends a provider, in the buildings that this manager manages.
 * @throws OwnProviderError or IllegalProviderStepError, from the returned function
 */
const decideAgainstProvider =
  (status: Objection["status"]) =>
  (provider: ProviderDoc, actor: Actor, reason: string, now: Date): ProviderDoc => {
    checkNotSelf(provider, actor);
    checkTransition(computeVisibleStatus(provider, actor).status, status);
    return addObjections(
      provider,
      filterManaged(actor, provider.buildingIds),
      { status, reason },
      now,
    );
  };
export const reject = decideAgainstProvider("rejected");
export const suspend = decideAgainstProvider("suspended");

/**
 * Admits a verified provider to one building, and lifts that building's suspension or rejection (objection), if there
 * is one.
 * @throws OwnProviderError, AdmissionNotAskedError, ProviderNotVerifiedError
 */
export function admit(
  provider: ProviderDoc,
  buildingId: string,
  actor: Actor,
  now: Date,
): ProviderDoc {
  checkNotSelf(provider, actor);
  if (provider.status !== "verified") throw new ProviderNotVerifiedError();
  if (!provider.buildingIds.includes(buildingId)) throw new AdmissionNotAskedError();
  if (listWorkingBuildings(provider).includes(buildingId)) return provider;
  const admittedIds = [...new Set([...provider.admittedIds, buildingId])];
  const objections = withoutObjections(provider, [buildingId]);
  return reviseProvider(provider, { admittedIds, objections }, now);
}

export function dismiss(
  provider: ProviderDoc,
  buildingId: string,
  now: Date,
): ProviderDoc {
  if (!provider.admittedIds.includes(buildingId)) return provider;
  return reviseProvider(
    provider,
    { admittedIds: provider.admittedIds.filter((id) => id !== buildingId) },
    now,
  );
}

/**
 * Closes the profile of a provider who has deleted their account, and erases its personal data. The document stays,
 * because jobs refer to it.
 */
export const closeProvider = (provider: ProviderDoc, now: Date): ProviderDoc => ({
  ...withStatus(provider, "closed", null, now),
  userId: null,
  name: "",
  description: "",
  email: null,
  phone: null,
  business: null,
  admittedIds: [],
  objections: [],
});

/**
 * Checks that the provider's overall status is `verified`, which new work requires.
 * @throws ProviderSuspendedError, ProviderNotVerifiedError
 */
export function checkVerified({ status }: Pick<ProviderDoc, "status">): void {
  if (status === "suspended") throw new ProviderSuspendedError();
  if (status !== "verified") throw new ProviderNotVerifiedError();
}

/**
 * Checks that the profile or listing belongs to the actor.
 * @throws NotProviderStepError if it belongs to somebody else
 */
export function checkOwner({ userId }: Pick<ProviderDoc, "userId">, actor: Actor): void {
  if (userId !== actor.userId) throw new NotProviderStepError();
}

export const isOwner = ({ userId }: Pick<ProviderDoc, "userId">, actor: Actor): boolean =>
  userId === actor.userId;
/**
 * Returns whether the actor may decide about the provider. The actor must be an administrator, or manage a building
 * that the provider has applied to.
 */
export const canManageProvider = (
  { buildingIds }: Pick<ProviderDoc, "buildingIds">,
  actor: Actor,
): boolean => isAdmin(actor) || buildingIds.some((id) => isManagerOf(actor, id));

/**
 * Returns whether the actor may see a provider's profile. Besides the provider and the managers who decide about them,
 * the members of each building in which the provider may work can see it.
 */
export const canSee = (provider: ProviderDoc, actor: Actor): boolean =>
  isOwner(provider, actor) ||
  canManageProvider(provider, actor) ||
  listWorkingBuildings(provider).some((id) => belongsTo(actor, id));

export const viewRating = ({ count, sum }: ProviderDoc["stars"]) => ({
  count,
  average: count === 0 ? null : Math.round((sum * 10) / count) / 10,
});

export const viewProvider = viewOf(ProviderSchema, (doc: ProviderDoc, actor: Actor) => {
  const seesDetails = isOwner(doc, actor) || canManageProvider(doc, actor);
  const sharedBuildingIds = listWorkingBuildings(doc).filter((id) =>
    belongsTo(actor, id),
  );
  return {
    buildingIds: seesDetails ? doc.buildingIds : sharedBuildingIds,
    admittedIds: seesDetails ? doc.admittedIds : sharedBuildingIds,
    ...computeVisibleStatus(doc, actor),
    objections: listVisibleObjections(doc, actor),
    email: seesDetails ? doc.email : null,
    phone: seesDetails ? doc.phone : null,
    business: (seesDetails && doc.business) || null,
    rating: viewRating(doc.stars),
  };
});
