/**
 * The types and business rules for things. The functions are pure: the current time and new ids are passed in as
 * parameters.
 */
import { type Actor, isStaffOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import { viewOf } from "#shared/view";
import { ThingSchema } from "./contract.ts";
import { IllegalThingStepError } from "./errors.ts";
import { type ThingStatus, thingStates } from "./states.ts";

export interface ThingDoc extends ResourceDoc {
  buildingId: string;
  /** The user who created the thing, or null if that user's account has been deleted. */
  ownerId: string | null;
  title: string;
  status: ThingStatus;
}

export interface NewThing {
  buildingId: string;
  title: string;
}

export const newThing = (
  id: string,
  asked: NewThing,
  ownerId: string,
  now: Date,
): ThingDoc => ({
  _id: id,
  ...asked,
  ownerId,
  status: "open",
  version: 1,
  createdAt: now,
  updatedAt: now,
});

export const canSee = (
  actor: Actor,
  thing: Pick<ThingDoc, "ownerId" | "buildingId">,
): boolean => thing.ownerId === actor.userId || isStaffOf(actor, thing.buildingId);

/**
 * Checks that the thing may change from its current status to `to`.
 * @throws IllegalThingStepError if it may not
 */
export function checkStep(thing: ThingDoc, to: ThingStatus): void {
  const legal = thingStates.steps[thing.status];
  if (!legal.includes(to)) throw new IllegalThingStepError(thing.status, to, legal);
}

export const viewThing = viewOf(ThingSchema);
