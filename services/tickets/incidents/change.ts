/** Changes incidents and their linked tickets. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { save } from "#shared/mongo/save";
import { fillReason, REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { checkDangerSeen } from "../danger.ts";
import { IncidentResolvedError } from "../errors.ts";
import { saveTicket, tickets } from "../repository.ts";
import { handleStatusChange } from "../status-effects.ts";
import { applyAutomaticChange } from "../transitions.ts";
import { type IncidentDoc, incidents } from "./incident.ts";

interface IncidentChangeRequest {
  id: string;
  actor: Actor;
  ifMatch: number | undefined;
}

/**
 * Applies changes to an open incident, for a member of the building's staff.
 * @throws NotFoundError, VersionMismatchError, IncidentResolvedError
 */
export async function changeIncident(
  tx: Tx<"tickets">,
  { id, actor, ifMatch }: IncidentChangeRequest,
  changes: Partial<IncidentDoc>,
): Promise<IncidentDoc> {
  const incident = await incidents(tx).findOne({ _id: id });
  if (!incident || !isStaffOf(actor, incident.buildingId))
    throw new NotFoundError("The incident");
  checkVersion(incident, ifMatch);
  if (incident.status === "resolved") throw new IncidentResolvedError();
  return save(tx, incidents, incident, changes);
}

/**
 * Links the tickets to the incident.
 * @throws NotFoundError if a ticket does not exist, or belongs to another building
 */
export async function linkToIncident(
  tx: Tx<"tickets">,
  { _id: id, buildingId, title }: IncidentDoc,
  ticketIds: readonly string[],
  actorId: string,
): Promise<void> {
  const foundTickets = await tickets(tx)
    .find({ _id: { $in: [...ticketIds] }, buildingId })
    .toArray();
  if (foundTickets.length !== new Set(ticketIds).size)
    throw new NotFoundError("The ticket");
  for (const ticket of foundTickets) {
    const after = revise(ticket, tx.now, { incident: { id, title } });
    await saveTicket(tx, ticket, after, { actorId });
  }
}

/**
 * Resolves the incident's linked tickets, except those that are already resolved, closed or cancelled. Duplicates are
 * skipped, because they get the status of their main ticket.
 * @throws DangerUnconfirmedError if a ticket with a danger is not among `dangerIds`
 */
export async function resolveTickets(
  tx: Tx<"tickets">,
  incident: IncidentDoc,
  { resolution, dangerIds }: { resolution: string; dangerIds?: string[] },
  actorId: string,
): Promise<void> {
  const unresolvedFilter = {
    "incident.id": incident._id,
    "desk.merged": false,
    status: { $in: ["open" as const, "in_progress" as const, "deferred" as const] },
  };
  for (const ticket of await tickets(tx).find(unresolvedFilter).toArray()) {
    checkDangerSeen(ticket, dangerIds);
    const after = applyAutomaticChange(
      ticket,
      {
        to: "resolved",
        resolution,
        reason: fillReason(REASONS.incident, incident.title),
      },
      tx.now,
    );
    await saveTicket(tx, ticket, after, { actorId });
    await handleStatusChange(tx, ticket, after, actorId, { isBulk: true });
  }
}
