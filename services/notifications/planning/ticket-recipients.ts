/** Who hears of a new ticket, and who has reported it. */
import type { Tx } from "#backbone";
import { matching, readTogether } from "#backbone/support";
import type { PayloadOf } from "#shared/contract";
import {
  BUILDINGS,
  type BuildingDoc,
  managersAmong,
  ROLES,
  type RoleDoc,
} from "../directory/directory.ts";
import type { PersonDoc } from "../directory/people.ts";
import { PEOPLE } from "../repository.ts";

type Created = Pick<PayloadOf<"ticket.created">, "buildingId" | "teamId" | "reporterId">;

export interface PeopleOfTickets {
  managersOf(buildingId: string): string[];
  /** The staff of the building, if no team is responsible. Events of earlier versions do not name the team. */
  caretakersOf(ticket: Created): string[];
  /** Of a reporter. null: unknown, or the account was deleted. */
  nameOf(userId: string): string | null;
}

/** With one command for all tickets. */
export async function peopleOfTickets(
  tx: Tx<"notifications">,
  tickets: readonly Created[],
): Promise<PeopleOfTickets> {
  const among = (field: "buildingId" | "reporterId") => ({
    $in: [...new Set(tickets.map((ticket) => ticket[field]))],
  });
  const { roles, buildings, reporters } = await readTogether(tx, {
    roles: matching<RoleDoc>(ROLES, {
      buildingId: among("buildingId"),
      role: { $in: ["manager", "staff"] },
    }),
    buildings: matching<BuildingDoc>(BUILDINGS, { _id: among("buildingId") }),
    reporters: matching<PersonDoc>(
      PEOPLE,
      { _id: among("reporterId") },
      { displayName: 1 },
    ),
  });
  const staff = roles.filter(({ role, held }) => role === "staff" && held);
  return {
    managersOf: managersAmong({ buildings, roles }),
    caretakersOf: ({ teamId, buildingId }) =>
      staff
        .filter((role) => teamId === null && role.buildingId === buildingId)
        .map(({ userId }) => userId),
    nameOf: (userId) => reporters.find(({ _id }) => _id === userId)?.displayName || null,
  };
}
