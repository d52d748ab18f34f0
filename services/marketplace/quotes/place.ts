/** Determines the building of a request, and checks that the customer may ask there. */

import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Actor, belongsTo, isStaffOf } from "#shared/actor";
import { checkOpen, type ListingDoc } from "../listings/model.ts";
import { ProviderNotAdmittedError } from "../providers/errors.ts";
import { checkWorking } from "../providers/model.ts";
import type { ProviderDoc } from "../providers/provider.ts";
import { TicketStaffOnlyError } from "./errors.ts";

export interface Place {
  buildingId: string;
  /** null: the customer asks as staff. */
  unitId: string | null;
}

/**
 * @param buildingId if requested
 * @throws ProviderSuspendedError, ProviderNotVerifiedError, ListingNotOpenError, ProviderNotAdmittedError,
 * NotFoundError
 */
export function placeFor(
  listing: ListingDoc,
  provider: ProviderDoc,
  actor: Actor,
  buildingId?: string,
): Place {
  if (buildingId !== undefined && !belongsTo(actor, buildingId))
    throw new NotFoundError("The building");
  checkWorking(provider);
  checkOpen(listing);
  const found = buildingId ?? listing.openIn.find((id) => belongsTo(actor, id));
  if (found === undefined || !listing.openIn.includes(found))
    throw new ProviderNotAdmittedError();
  const home = actor.memberships.find((membership) => membership.buildingId === found);
  return { buildingId: found, unitId: home?.unitId ?? null };
}

/** Asks residency, because the event about a move may not have arrived yet. @throws NotFoundError */
export async function checkHome(
  call: Call,
  { userId }: Actor,
  { buildingId, unitId }: Place,
): Promise<void> {
  if (unitId === null) return;
  const { unitIds } = await call("residency.homes", { userId, buildingId });
  if (!unitIds.includes(unitId)) throw new NotFoundError("The listing");
}

/** The building of a ticket that staff give to a provider. @throws NotFoundError, TicketStaffOnlyError */
export async function buildingOfTicket(
  call: Call,
  actor: Actor,
  ticketId: string,
): Promise<string> {
  const { buildingId } = await call("tickets.get", { id: ticketId });
  if (!isStaffOf(actor, buildingId)) throw new TicketStaffOnlyError();
  return buildingId;
}
