/** Loads the display names of the people and places that tickets refer to. */

import type { Actor } from "#shared/actor";
import type { NameDoc } from "#shared/directory/name";
import {
  buildNamesQuery,
  loadNames,
  type NameContext,
  type Names,
} from "#shared/directory/names";
import type { TicketDoc } from "./model.ts";
import { loadVisibleTicket } from "./repository.ts";

export type TicketRefs = Pick<
  TicketDoc,
  "reporterId" | "assigneeId" | "unitId" | "buildingId" | "recordedById" | "teamId"
>;

const listNamedIds = (tickets: readonly TicketRefs[]) => ({
  people: tickets.flatMap(({ reporterId, assigneeId, recordedById }) => [
    reporterId,
    assigneeId,
    recordedById,
  ]),
  units: tickets.map(({ unitId }) => unitId),
  localObjects: tickets.map(({ teamId }) => teamId),
  buildings: tickets.map(({ buildingId }) => buildingId),
});

/** Builds the query for `readTogether` whose result `loadTicketNames` takes as `preloadedNames`. */
export const buildTicketNamesQuery = (tickets: readonly TicketRefs[]) =>
  buildNamesQuery(Object.values(listNamedIds(tickets)).flat());

/**
 * Loads the names of the people, units, teams and buildings that these tickets refer to.
 * @param extraUserIds further users whose names are needed
 */
export function loadTicketNames(
  context: NameContext,
  tickets: readonly TicketRefs[],
  extraUserIds: readonly (string | null)[] = [],
  preloadedNames: readonly NameDoc[] = [],
): Promise<Names> {
  const ids = listNamedIds(tickets);
  return loadNames(context, {
    ...ids,
    people: [...extraUserIds, ...ids.people],
    preloaded: preloadedNames,
  });
}

/**
 * Loads the names that a ticket refers to. Call it before a transaction starts, because it may call other services,
 * which is not allowed inside a transaction.
 * @throws NotFoundError if the ticket does not exist, or the actor may not see it
 */
export async function loadNamesByTicketId(
  context: NameContext & { readonly actor: Actor },
  ticketId: string,
  extraUserIds: readonly (string | null)[] = [],
): Promise<Names> {
  const ticket = await loadVisibleTicket(context.store.db, ticketId, context.actor);
  return loadTicketNames(context, [ticket], extraUserIds);
}
