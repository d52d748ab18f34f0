/** Who hears of a new ticket for which no team is responsible. */
import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { ROLES, type RoleDoc } from "./directory.ts";

type Created = Pick<PayloadOf<"ticket.created">, "buildingId" | "teamId">;

/** The staff of the building, with one query for all tickets. Events of earlier versions do not name the team. */
export async function caretakersFor(
  tx: Tx<"notifications">,
  tickets: readonly Created[],
): Promise<(ticket: Created) => string[]> {
  const isTeamless = ({ teamId }: Created): boolean => teamId === null;
  const ids = [...new Set(tickets.filter(isTeamless).map((one) => one.buildingId))];
  if (ids.length === 0) return () => [];
  const roles = await tx
    .collection<RoleDoc>(ROLES)
    .find({ buildingId: { $in: ids }, held: true, role: "staff" })
    .toArray();
  return (ticket) =>
    roles
      .filter(({ buildingId }) => isTeamless(ticket) && buildingId === ticket.buildingId)
      .map(({ userId }) => userId);
}
