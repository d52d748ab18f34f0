/**
 * Determines the building and unit for which a quote is requested, and checks that the customer may request work there.
 */

import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, belongsTo, isStaffOf } from "#shared/actor";
import { checkRequestable, type ListingDoc } from "../listings/model.ts";
import { ProviderNotAdmittedError } from "../providers/errors.ts";
import { checkVerified } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { TicketStaffOnlyError } from "./errors.ts";

export interface WorkLocation {
  buildingId: string;
  /** The unit in which the customer lives, or null if they don't live in the building, like most staff. */
  unitId: string | null;
}

/**
 * Returns the building and unit for a new quote, and checks that the listing is available in that building.
 * @param buildingId the building that the customer has named. The default is the first of the listing's buildings that
 * the customer belongs to.
 * @throws ProviderSuspendedError, ProviderNotVerifiedError, ListingNotOpenError, ProviderNotAdmittedError,
 * NotFoundError
 */
export function resolveLocation(
  listing: ListingDoc,
  provider: ProviderDoc,
  actor: Actor,
  buildingId?: string,
): WorkLocation {
  if (buildingId !== undefined && !belongsTo(actor, buildingId))
    throw new NotFoundError("The building");
  checkVerified(provider);
  checkRequestable(listing);
  const chosenBuildingId =
    buildingId ?? listing.openIn.find((id) => belongsTo(actor, id));
  if (chosenBuildingId === undefined || !listing.openIn.includes(chosenBuildingId))
    throw new ProviderNotAdmittedError();
  const home = actor.memberships.find(
    (membership) => membership.buildingId === chosenBuildingId,
  );
  return { buildingId: chosenBuildingId, unitId: home?.unitId ?? null };
}

/**
 * Asks the residency service whether the caller still lives in the unit. The caller's memberships may be out of date,
 * because the event about a move may not have arrived yet.
 * @throws NotFoundError if the caller has moved out
 */
export async function checkStillResident(
  call: Call,
  { userId }: Actor,
  { buildingId, unitId }: WorkLocation,
): Promise<void> {
  if (unitId === null) return;
  const { unitIds } = await call("residency.homes", { userId, buildingId });
  if (!unitIds.includes(unitId)) throw new NotFoundError("The listing");
}

/**
 * Loads the building of a ticket that the caller wants to pass to a provider, and checks that the caller is staff
 * there.
 * @throws NotFoundError, TicketStaffOnlyError
 */
export async function loadTicketBuildingId(
  call: Call,
  actor: Actor,
  ticketId: string,
): Promise<string> {
  const { buildingId } = await call("tickets.get", { id: ticketId });
  if (!isStaffOf(actor, buildingId)) throw new TicketStaffOnlyError();
  return buildingId;
}
