/**
 * The effects of a danger, in the transaction of the text that reports it. Whatever has alerted staff is an open, urgent
 * ticket on their desk, until they lower or end it.
 */
import type { Tx } from "#backbone";
import type { Actor } from "#shared/actor";
import type { Danger, Finding } from "#shared/danger/kinds";
import type { Names } from "#shared/directory/names";
import { claimAlarm } from "./alarm-limit.ts";
import {
  type Alarm,
  declareEmergency,
  findAlarm,
  findNewDanger,
  raise,
} from "./danger.ts";
import { publishDanger, publishUpdated } from "./events.ts";
import type { TicketDoc } from "./model.ts";
import { saveTicket, tickets } from "./repository.ts";
import { returnToDesk } from "./steps.ts";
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
  const finished = await loadFinishedDangers(tx, ticket);
  const reported = dangers.filter(({ kind }) => !finished.includes(kind));
  const alarm = findNewDanger(ticket, reported);
  if (!alarm) return ticket;
  return saveRaised(tx, await returnToDesk(tx, ticket, SYSTEM), alarm, names);
}

/** The reporter of a resolved duplicate may talk about what was done for the main ticket. */
async function loadFinishedDangers(
  tx: Tx<"tickets">,
  { status, mergedInto }: TicketDoc,
): Promise<Danger[]> {
  if (status !== "resolved" || !mergedInto) return [];
  return (await tickets(tx).findOne({ _id: mergedInto.id }))?.dangers ?? [];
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
  const alarm =
    findNewDanger(ticket, dangers) ??
    declareEmergency(ticket, dangers, !(await claimAlarm(tx, actor, ticket.buildingId)));
  return saveRaised(tx, ticket, alarm, names);
}

/** @param ticket one that is on the desk, with running clocks, which the new priority shortens */
async function saveRaised(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  alarm: Alarm,
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  const raised = raise(ticket, alarm, tx.now);
  await saveTicket(tx, ticket, raised, { actorId: SYSTEM });
  await setTimers(tx, raised);
  publishUpdated(tx, raised, SYSTEM);
  await alertStaff(tx, raised, names);
  return raised;
}
