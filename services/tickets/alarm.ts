/**
 * The effects of a danger, in the transaction of the text that reports it. Whatever has alerted staff is an open, urgent
 * ticket on their desk, until they lower or end it. The exception is a resolved ticket with duplicates.
 */
import type { Tx } from "#backbone";
import type { Actor } from "#shared/actor";
import type { Danger, DetectedDanger } from "#shared/danger/kinds";
import type { Names } from "#shared/directory/names";
import { claimAlarm } from "./alarm-limit.ts";
import {
  type Alarm,
  declareEmergency,
  findAlarm,
  findNewDanger,
  findStandingDanger,
  raise,
} from "./danger.ts";
import { publishDanger, publishUpdated } from "./events.ts";
import type { TicketDoc } from "./model.ts";
import { loadFollowers, saveTicket, tickets } from "./repository.ts";
import { TO_DO } from "./states.ts";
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
  dangers: readonly DetectedDanger[],
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  const alarm = findNewDanger(ticket, dangers);
  if (!alarm) return ticket;
  if (await staysInPlace(tx, ticket, dangers))
    return saveRaised(tx, ticket, alarm, names);
  const { status, resolution } = ticket;
  const reopened = !TO_DO.includes(status) && { reopenedFrom: { status, resolution } };
  return saveRaised(
    tx,
    { ...(await returnToDesk(tx, ticket, SYSTEM)), ...reopened },
    alarm,
    names,
  );
}

/** Whether a merge keeps the ticket from returning to the desk. */
async function staysInPlace(
  tx: Tx<"tickets">,
  { _id, status, mergedInto }: TicketDoc,
  dangers: readonly DetectedDanger[],
): Promise<boolean> {
  // Its duplicates would be reopened with it, and their reporters could not rate or close them.
  if (!mergedInto)
    return status === "resolved" && (await loadFollowers(tx, _id)).length > 0;
  return confirmsDanger(
    tx,
    mergedInto.id,
    dangers.map(({ kind }) => kind),
  );
}

/** Whether these dangers only repeat the main ticket's open danger. Their reporter must then keep getting the staff's comments on it. */
async function confirmsDanger(
  tx: Tx<"tickets">,
  mainId: string,
  kinds: readonly Danger[],
): Promise<boolean> {
  const main = await tickets(tx).findOne({ _id: mainId });
  if (!main || !TO_DO.includes(main.status) || !findStandingDanger(main)) return false;
  return kinds.length > 0 && kinds.every((kind) => main.dangers?.includes(kind));
}

/** For an emergency that somebody declares on an existing ticket. The limit never withholds what the rules would raise. */
export async function raiseDeclared(
  tx: Tx<"tickets">,
  before: TicketDoc,
  dangers: readonly DetectedDanger[],
  actor: Actor,
  names: Pick<Names, "place">,
  { keepMerged }: { keepMerged?: boolean | undefined } = {},
): Promise<TicketDoc> {
  // A text that names no danger, such as "Please come now", is about the danger that the ticket already has.
  const standing = findStandingDanger(before);
  const kinds =
    dangers.length === 0 && standing ? [standing] : dangers.map(({ kind }) => kind);
  const staysMerged =
    keepMerged &&
    before.mergedInto &&
    (await confirmsDanger(tx, before.mergedInto.id, kinds));
  const ticket = staysMerged ? before : await returnToDesk(tx, before, actor.userId);
  const alarm =
    findNewDanger(ticket, dangers) ??
    declareEmergency(ticket, dangers, !(await claimAlarm(tx, actor, ticket.buildingId)));
  return saveRaised(tx, ticket, alarm, names);
}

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
