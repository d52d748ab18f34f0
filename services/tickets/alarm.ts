/**
 * Handles a reported danger, in the same transaction that stores the report. The staff are alerted, and the ticket
 * stays urgent until they declare a false alarm. A deferred or resolved ticket is reopened too.
 */
import type { Tx } from "#backbone";
import type { Actor } from "#shared/actor";
import type { Danger, DetectedDanger } from "#shared/danger/kinds";
import type { Names } from "#shared/directory/names";
import { tryUseAlarmQuota } from "./alarm-limit.ts";
import {
  type Alarm,
  applyAlarm,
  declareEmergency,
  findActiveDanger,
  findAlarmDanger,
  findNewDanger,
} from "./danger.ts";
import { publishDanger, publishUpdated } from "./events.ts";
import type { TicketDoc } from "./model.ts";
import { saveTicket, tickets } from "./repository.ts";
import { ACTIVE_STATUSES } from "./states.ts";
import { reactivateTicket } from "./status-effects.ts";
import { findOnDuty } from "./teams/team.ts";
import { setTimers } from "./timers.ts";

const SYSTEM_ACTOR_ID = "system:tickets";

/**
 * Publishes the event that alerts the staff on duty to the ticket's danger. Does nothing if the ticket has no danger,
 * or if the reporter's limit on alarms has suppressed the alarm.
 */
export async function alertStaff(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  names: Pick<Names, "place">,
): Promise<void> {
  const danger = findAlarmDanger(ticket);
  if (danger === undefined) return;
  const place = [ticket.buildingId, ticket.unitId]
    .map((id) => names.place(id))
    .filter((name) => name !== "")
    .join(", ");
  publishDanger(tx, ticket, { danger, place, onDutyIds: await findOnDuty(tx, ticket) });
}

/**
 * Handles dangers that are found after the ticket was created, for example in a comment. If a danger is new for the
 * ticket, the ticket becomes urgent and the staff are alerted.
 * @returns the ticket after any change
 */
export async function raiseAlarmIfNew(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  dangers: readonly DetectedDanger[],
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  const alarm = findNewDanger(ticket, dangers);
  if (!alarm) return ticket;
  const kinds = dangers.map(({ kind }) => kind);
  if (await repeatsMainDanger(tx, ticket, kinds))
    return saveAlarm(tx, ticket, alarm, names);
  const { status, resolution } = ticket;
  const reopenedFields = !ACTIVE_STATUSES.includes(status) && {
    reopenedFrom: { status, resolution },
  };
  return saveAlarm(
    tx,
    { ...(await reactivateTicket(tx, ticket, SYSTEM_ACTOR_ID)), ...reopenedFields },
    alarm,
    names,
  );
}

/**
 * Returns true if the ticket is a duplicate whose main ticket has an active danger, and already has all these kinds of
 * danger. The duplicate then stays merged, so that its reporter keeps getting the staff's comments.
 */
async function repeatsMainDanger(
  tx: Tx<"tickets">,
  { mergedInto }: TicketDoc,
  kinds: readonly Danger[],
): Promise<boolean> {
  const mainTicket = mergedInto && (await tickets(tx).findOne({ _id: mergedInto.id }));
  if (
    !mainTicket ||
    !ACTIVE_STATUSES.includes(mainTicket.status) ||
    !findActiveDanger(mainTicket)
  )
    return false;
  return kinds.length > 0 && kinds.every((kind) => mainTicket.dangers?.includes(kind));
}

/**
 * Alerts the staff when a user marks an existing ticket as an emergency. No alert is sent if the user has reached their
 * daily limit of alarms, unless the automatic check of the text has also found a new danger.
 */
export async function raiseDeclaredAlarm(
  tx: Tx<"tickets">,
  before: TicketDoc,
  dangers: readonly DetectedDanger[],
  actor: Actor,
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  // A text that names no danger, such as "Please come now", is taken to mean the danger that the ticket already has.
  const activeDanger = findActiveDanger(before);
  const kinds =
    dangers.length === 0 && activeDanger
      ? [activeDanger]
      : dangers.map(({ kind }) => kind);
  const staysMerged = await repeatsMainDanger(tx, before, kinds);
  const ticket = staysMerged ? before : await reactivateTicket(tx, before, actor.userId);
  const alarm =
    findNewDanger(ticket, dangers) ??
    declareEmergency(
      ticket,
      dangers,
      !(await tryUseAlarmQuota(tx, actor, ticket.buildingId)),
    );
  return saveAlarm(tx, ticket, alarm, names);
}

async function saveAlarm(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  alarm: Alarm,
  names: Pick<Names, "place">,
): Promise<TicketDoc> {
  const alarmedTicket = applyAlarm(ticket, alarm, tx.now);
  await saveTicket(tx, ticket, alarmedTicket, { actorId: SYSTEM_ACTOR_ID });
  await setTimers(tx, alarmedTicket);
  publishUpdated(tx, alarmedTicket, SYSTEM_ACTOR_ID);
  await alertStaff(tx, alarmedTicket, names);
  return alarmedTicket;
}
