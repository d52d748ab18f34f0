/** Loads the people who are notified of new tickets, and the names of the tickets' reporters. */
import type { Tx } from "#backbone";
import { matching, readTogether } from "#backbone/support";
import type { PayloadOf } from "#shared/contract";
import {
  BUILDINGS,
  type BuildingDoc,
  buildManagerLookup,
  ROLES,
  type RoleDoc,
} from "../directory/directory.ts";
import type { PersonDoc } from "../directory/people.ts";
import { PEOPLE } from "../repository.ts";

type NewTicket = Pick<
  PayloadOf<"ticket.created">,
  "buildingId" | "teamId" | "reporterId"
>;

export interface TicketPeople {
  getManagers(buildingId: string): string[];
  /**
   * Returns the ids of all the building's staff if no team is responsible for the ticket (`teamId` is null). Returns an
   * empty list if it has a team, or if the event comes from an earlier release and lacks `teamId`.
   */
  getCaretakers(ticket: NewTicket): string[];
  /** Returns a reporter's name, or null if the user is unknown or has deleted their account. */
  getReporterName(userId: string): string | null;
}

/** Loads the managers, staff and reporters of all given tickets with one database command. */
export async function loadTicketPeople(
  tx: Tx<"notifications">,
  tickets: readonly NewTicket[],
): Promise<TicketPeople> {
  const matchAnyTicket = (field: "buildingId" | "reporterId") => ({
    $in: [...new Set(tickets.map((ticket) => ticket[field]))],
  });
  const { roles, buildings, reporters } = await readTogether(tx, {
    roles: matching<RoleDoc>(ROLES, {
      buildingId: matchAnyTicket("buildingId"),
      role: { $in: ["manager", "staff"] },
    }),
    buildings: matching<BuildingDoc>(BUILDINGS, { _id: matchAnyTicket("buildingId") }),
    reporters: matching<PersonDoc>(
      PEOPLE,
      { _id: matchAnyTicket("reporterId") },
      { displayName: 1 },
    ),
  });
  const staff = roles.filter(({ role, held }) => role === "staff" && held);
  return {
    getManagers: buildManagerLookup({ buildings, roles }),
    getCaretakers: ({ teamId, buildingId }) =>
      staff
        .filter((role) => teamId === null && role.buildingId === buildingId)
        .map(({ userId }) => userId),
    getReporterName: (userId) =>
      reporters.find(({ _id }) => _id === userId)?.displayName || null,
  };
}
