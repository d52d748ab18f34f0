/** Changes incidents and their linked tickets. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import { save } from "#shared/mongo/save";
import { fillReason, REASONS } from "#shared/reasons";
import { revise } from "#shared/revise";
import { IncidentResolvedError } from "../errors.ts";
import { dueStep } from "../model.ts";
import { saveTicket, tickets } from "../repository.ts";
import { stepTaken } from "../steps.ts";
import { type IncidentDoc, incidents } from "./incident.ts";

interface Request {
  id: string;
  actor: Actor;
  ifMatch: number | undefined;
}

/** Changes an open incident. @throws NotFoundError, VersionMismatchError, IncidentResolvedError */
export async function changeIncident(
  tx: Tx<"tickets">,
  { id, actor, ifMatch }: Request,
  changes: Partial<IncidentDoc>,
): Promise<IncidentDoc> {
  const incident = await incidents(tx).findOne({ _id: id });
  if (!incident || !isStaffOf(actor, incident.buildingId))
    throw new NotFoundError("The incident");
  checkVersion(incident, ifMatch);
  if (incident.status === "resolved") throw new IncidentResolvedError();
  return save(tx, incidents, incident, changes);
}

/** @throws NotFoundError for a ticket of another building */
export async function linkTo(
  tx: Tx<"tickets">,
  { _id: id, buildingId, title }: IncidentDoc,
  ticketIds: readonly string[],
  actorId: string,
): Promise<void> {
  const found = await tickets(tx)
    .find({ _id: { $in: [...ticketIds] }, buildingId })
    .toArray();
  if (found.length !== new Set(ticketIds).size) throw new NotFoundError("The ticket");
  for (const ticket of found) {
    const after = revise(ticket, tx.now, { incident: { id, title } });
    await saveTicket(tx, ticket, after, { actorId });
  }
}

/** Tickets that have already ended are not changed. Duplicates follow their main ticket. */
export async function resolveTickets(
  tx: Tx<"tickets">,
  incident: IncidentDoc,
  resolution: string,
  actorId: string,
): Promise<void> {
  const open = {
    "incident.id": incident._id,
    "desk.merged": false,
    status: { $in: ["open" as const, "in_progress" as const, "deferred" as const] },
  };
  for (const ticket of await tickets(tx).find(open).toArray()) {
    const after = dueStep(
      ticket,
      {
        to: "resolved",
        resolution,
        reason: fillReason(REASONS.incident, incident.title),
      },
      tx.now,
    );
    await saveTicket(tx, ticket, after, { actorId });
    await stepTaken(tx, ticket, after, actorId, { isBulk: true });
  }
}
