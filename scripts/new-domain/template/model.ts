/** Types and rules for things. Pure: the clock and the ids are parameters. */
import { type Actor, isStaffOf } from "#shared/actor";
import type { ResourceDoc } from "#shared/fields";
import type { StateOf } from "#shared/states";
import { viewOf } from "#shared/view";
import { ThingSchema } from "./contract.ts";
import { IllegalThingStepError } from "./errors.ts";
import { thingStates } from "./states.ts";

export type ThingStatus = StateOf<typeof thingStates>;

export interface ThingDoc extends ResourceDoc {
  buildingId: string;
  /** null: a former resident. */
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

/** @throws IllegalThingStepError */
export function checkStep(thing: ThingDoc, to: ThingStatus): void {
  const legal = thingStates.steps[thing.status];
  if (!legal.includes(to)) throw new IllegalThingStepError(thing.status, to, legal);
}

export const viewThing = viewOf(ThingSchema);
