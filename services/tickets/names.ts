/** Names of the people and places in tickets. */

import type { Actor } from "#shared/actor";
import type { NameDoc } from "#shared/directory/name";
import { loadNames, type NameContext, type Names } from "#shared/directory/names";
import type { TicketDoc } from "./model.ts";
import { findVisible } from "./repository.ts";

export type Named = Pick<
  TicketDoc,
  "reporterId" | "assigneeId" | "unitId" | "buildingId"
> &
  Partial<Pick<TicketDoc, "recordedById" | "teamId">>;

/** @param others additional people to name */
export const namesOfTickets = (
  context: NameContext,
  tickets: readonly Named[],
  others: readonly (string | null)[] = [],
  atHand: readonly NameDoc[] = [],
): Promise<Names> =>
  loadNames(context, {
    people: [
      ...others,
      ...tickets.flatMap(({ reporterId, assigneeId, recordedById = null }) => [
        reporterId,
        assigneeId,
        recordedById,
      ]),
    ],
    units: tickets.map(({ unitId }) => unitId),
    own: tickets.map(({ teamId }) => teamId),
    buildings: tickets.map(({ buildingId }) => buildingId),
    atHand,
  });

/** Loads the names before a command's transaction, in which no other service may be called. @throws NotFoundError */
export async function namesBefore(
  context: NameContext & { readonly actor: Actor },
  ticketId: string,
  others: readonly (string | null)[] = [],
): Promise<Names> {
  const ticket = await findVisible(context.store.db, ticketId, context.actor);
  return namesOfTickets(context, [ticket], others);
}
