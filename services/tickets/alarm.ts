/** The effects of a danger, in the transaction of the text that reports it. */
import type { Tx } from "#backbone";
import type { Actor } from "#shared/actor";
import type { Finding } from "#shared/danger/kinds";
import type { Names } from "#shared/directory/names";
import { claimAlarm } from "./alarm-limit.ts";
import { declareEmergency, findAlarm, raise } from "./danger.ts";
import { publishDanger, publishUpdated } from "./events.ts";
import { dueStep, type TicketDoc } from "./model.ts";
import { saveTicket } from "./repository.ts";
import { stepTaken } from "./steps.ts";
import { findOnDuty } from "./teams/team.ts";
import { setTimers } from "./timers.ts";

const SYSTEM = "system:tickets";

/** Announces the ticket's latest danger, if it has one. */
export async function alertStaff(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  names: Pick<Names, "place">,
): Promise<void> {
  const danger = findAlarm(ticket);
  if (danger === undefined) return;
  const place = [ticket.buildingId, ticket.unitId]
    .map((id) => names.place(id))
    .filter((name) => name !== "")
    .join(", ");
  publishDanger(tx, ticket, { danger, place, onDutyIds: await findOnDuty(tx, ticket) });
}

/** For dangers that are reported after the ticket was created. @returns the ticket as it is now */
export async function raiseFor(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  dangers: readonly Finding[],
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  const raised = raise(ticket, dangers, tx.now);
  return raised ? saveRaised(tx, ticket, raised, names) : ticket;
}

/** For an emergency that somebody declares on an existing ticket. The limit never withholds what the rules would raise. */
export async function raiseDeclared(
  tx: Tx<"tickets">,
  before: TicketDoc,
  dangers: readonly Finding[],
  actor: Actor,
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  const ticket = await returnToDesk(tx, before, actor.userId);
  const raised = raise(ticket, dangers, tx.now);
  if (raised) return saveRaised(tx, ticket, raised, names);
  const isWithheld = !(await claimAlarm(tx, actor, ticket.buildingId));
  const declared = declareEmergency(ticket, dangers, isWithheld, tx.now);
  return saveRaised(tx, ticket, declared, names);
}

/** Without an alarm, staff would overlook an emergency on a ticket that is merged, deferred or resolved. */
async function returnToDesk(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  actorId: string,
): Promise<TicketDoc> {
  const to = ticket.status === "in_progress" ? ticket.status : "open";
  if (to === ticket.status && !ticket.mergedInto) return ticket;
  const returned = dueStep({ ...ticket, mergedInto: null }, { to }, tx.now);
  await saveTicket(tx, ticket, returned, { actorId });
  if (to !== ticket.status) await stepTaken(tx, ticket, returned, actorId);
  return returned;
}

async function saveRaised(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  raised: TicketDoc,
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  await saveTicket(tx, ticket, raised, { actorId: SYSTEM });
  await setTimers(tx, raised);
  publishUpdated(tx, raised, SYSTEM);
  await alertStaff(tx, raised, names);
  return raised;
}
