/** Rules for providers. */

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
  objectionIn,
  objectionsFor,
  standingFor,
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
  asked: ProfileParams,
  now: Date,
): ProviderDoc => ({
  _id: id,
  userId,
  description: "",
  email: null,
  phone: null,
  business: null,
  ...asked,
  admittedIds: [],
  everIds: [],
  status: "draft",
  reason: null,
  stars: { count: 0, sum: 0 },
  version: 1,
  createdAt: now,
  updatedAt: now,
});

/** Buildings in which the provider may currently work. */
export const worksIn = (
  provider: Pick<ProviderDoc, "status" | "admittedIds" | "objections">,
): string[] =>
  provider.status === "verified"
    ? provider.admittedIds.filter((id) => !objectionIn(provider, id))
    : [];

const next = (
  provider: ProviderDoc,
  changes: Partial<ProviderDoc>,
  now: Date,
): ProviderDoc => {
  const after = revise(provider, now, changes);
  return { ...after, everIds: [...new Set([...after.everIds, ...worksIn(after)])] };
};

/** The provider immediately leaves buildings that were removed. */
export function changeProfile(
  provider: ProviderDoc,
  changes: Partial<Profile>,
  now: Date,
): ProviderDoc {
  const buildingIds = changes.buildingIds ?? provider.buildingIds;
  const admittedIds = provider.admittedIds.filter((id) => buildingIds.includes(id));
  return next(provider, { ...changes, admittedIds }, now);
}

/** @throws IllegalProviderStepError */
function checkStep(from: ProviderStatus, to: ProviderStatus): void {
  const legal = providerStates.steps[from];
  if (!legal.includes(to)) throw new IllegalProviderStepError(from, to, legal);
}

/** @throws IllegalProviderStepError */
export function step(
  provider: ProviderDoc,
  to: ProviderStatus,
  reason: string | null,
  now: Date,
): ProviderDoc {
  checkStep(provider.status, to);
  return next(provider, { status: to, reason }, now);
}

/** Buildings that have rejected the provider decide anew. @throws IllegalProviderStepError */
export function submit(provider: ProviderDoc, now: Date): ProviderDoc {
  const objections = withoutObjections(provider, provider.buildingIds);
  return step({ ...provider, objections }, "pending_review", null, now);
}

const managed = (actor: Actor, ids: readonly string[]): string[] =>
  ids.filter((id) => isManagerOf(actor, id));

/**
 * The decision requires a manager of one of the provider's buildings, other than the provider. @throws OwnProviderError
 */
function checkJudge(provider: ProviderDoc, actor: Actor): void {
  if (provider.userId === actor.userId) throw new OwnProviderError();
}

/**
 * Admits the provider to the manager's buildings, and lifts the objections of these.
 * @throws OwnProviderError, IllegalProviderStepError
 */
export function verify(provider: ProviderDoc, actor: Actor, now: Date): ProviderDoc {
  checkJudge(provider, actor);
  const own = managed(actor, provider.buildingIds);
  const admitted = {
    ...provider,
    admittedIds: [...new Set([...provider.admittedIds, ...own])],
    objections: withoutObjections(provider, own),
  };
  const onlyLifts =
    provider.status === "verified" && own.some((id) => objectionIn(provider, id));
  return onlyLifts ? next(admitted, {}, now) : step(admitted, "verified", null, now);
}

/** @param buildingIds where the decision holds @throws IllegalProviderStepError */
export function object(
  provider: ProviderDoc,
  buildingIds: readonly string[],
  decision: Omit<Objection, "buildingId">,
  now: Date,
): ProviderDoc {
  const { status, reason } = decision;
  checkStep(provider.status, status);
  const after = {
    ...provider,
    objections: withObjections(provider, buildingIds, decision),
  };
  const concerned = status === "suspended" ? after.admittedIds : after.buildingIds;
  return concerned.every((id) => objectionIn(after, id))
    ? step(after, status, reason, now)
    : next(after, {}, now);
}

/** Decides for the manager's buildings. @throws OwnProviderError, IllegalProviderStepError */
const objecting =
  (status: Objection["status"]) =>
  (provider: ProviderDoc, actor: Actor, reason: string, now: Date): ProviderDoc => {
    checkJudge(provider, actor);
    checkStep(standingFor(provider, actor).status, status);
    return object(
      provider,
      managed(actor, provider.buildingIds),
      { status, reason },
      now,
    );
  };
export const reject = objecting("rejected");
export const suspend = objecting("suspended");

/** @throws OwnProviderError, AdmissionNotAskedError, ProviderNotVerifiedError */
export function admit(
  provider: ProviderDoc,
  buildingId: string,
  actor: Actor,
  now: Date,
): ProviderDoc {
  checkJudge(provider, actor);
  if (provider.status !== "verified") throw new ProviderNotVerifiedError();
  if (!provider.buildingIds.includes(buildingId)) throw new AdmissionNotAskedError();
  if (worksIn(provider).includes(buildingId)) return provider;
  const admittedIds = [...new Set([...provider.admittedIds, buildingId])];
  const objections = withoutObjections(provider, [buildingId]);
  return next(provider, { admittedIds, objections }, now);
}

export function dismiss(
  provider: ProviderDoc,
  buildingId: string,
  now: Date,
): ProviderDoc {
  if (!provider.admittedIds.includes(buildingId)) return provider;
  return next(
    provider,
    { admittedIds: provider.admittedIds.filter((id) => id !== buildingId) },
    now,
  );
}

/** The account was deleted. Jobs remain without the name. */
export const close = (provider: ProviderDoc, now: Date): ProviderDoc => ({
  ...step(provider, "closed", null, now),
  userId: null,
  name: "",
  description: "",
  email: null,
  phone: null,
  business: null,
  admittedIds: [],
  objections: [],
});

/** @throws ProviderSuspendedError, ProviderNotVerifiedError */
export function checkWorking({ status }: Pick<ProviderDoc, "status">): void {
  if (status === "suspended") throw new ProviderSuspendedError();
  if (status !== "verified") throw new ProviderNotVerifiedError();
}

/** @throws NotProviderStepError unless the actor is the provider */
export function checkOwner({ userId }: Pick<ProviderDoc, "userId">, actor: Actor): void {
  if (userId !== actor.userId) throw new NotProviderStepError();
}

export const isOwner = ({ userId }: Pick<ProviderDoc, "userId">, actor: Actor): boolean =>
  userId === actor.userId;
/** Managers of a building in which the provider wants to work, and administrators. */
export const isJudge = (
  { buildingIds }: Pick<ProviderDoc, "buildingIds">,
  actor: Actor,
): boolean => isAdmin(actor) || buildingIds.some((id) => isManagerOf(actor, id));

/** Others can see providers who work in their buildings. */
export const canSee = (provider: ProviderDoc, actor: Actor): boolean =>
  isOwner(provider, actor) ||
  isJudge(provider, actor) ||
  worksIn(provider).some((id) => belongsTo(actor, id));

export const viewRating = ({ count, sum }: ProviderDoc["stars"]) => ({
  count,
  average: count === 0 ? null : Math.round((sum * 10) / count) / 10,
});

export const viewProvider = viewOf(ProviderSchema, (doc: ProviderDoc, actor: Actor) => {
  const knows = isOwner(doc, actor) || isJudge(doc, actor);
  const common = worksIn(doc).filter((id) => belongsTo(actor, id));
  return {
    buildingIds: knows ? doc.buildingIds : common,
    admittedIds: knows ? doc.admittedIds : common,
    ...standingFor(doc, actor),
    objections: objectionsFor(doc, actor),
    email: knows ? doc.email : null,
    phone: knows ? doc.phone : null,
    business: (knows && doc.business) || null,
    rating: viewRating(doc.stars),
  };
});
