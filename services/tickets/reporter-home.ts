/**
 * Computes `reporterLeft`, which hides visits and later messages from a reporter who has moved out. The flag is computed again whenever
 * the reporter's residencies or the ticket's place change, so it ends when a move-out is undone.
 */
import type { Call, IncomingEvent, Tx } from "#backbone";
import { getLeavingTime } from "./former-reporter.ts";
import type { TicketDoc } from "./model.ts";
import { tickets } from "./repository.ts";

/**
 * Returns true if the reporter has moved out of the ticket's unit, or out of the building. For example, Ann moves from
 * unit A to unit B. She has then left her ticket about A, but not her tickets about the lift or a neighbour's unit.
 * @param homeIds the units of the building in which the reporter lives now
 */
function hasReporterLeft(ticket: TicketDoc, homeIds: readonly string[]): boolean {
  const { unitId, formerUnitIds = [] } = ticket;
  if (formerUnitIds.length === 0 || ticket.isForBuilding) return false;
  return (
    homeIds.length === 0 || (formerUnitIds.includes(unitId) && !homeIds.includes(unitId))
  );
}

export async function loadHomeIds(
  call: Call,
  { reporterId: userId, buildingId }: Pick<TicketDoc, "reporterId" | "buildingId">,
): Promise<string[]> {
  return userId ? (await call("residency.homes", { userId, buildingId })).unitIds : [];
}

/** Returns the fields that say whether, and since when, the reporter has left the ticket's unit or common area. */
export function buildLeavingFields(
  ticket: TicketDoc,
  homeIds: readonly string[],
  now: Date,
  {
    unitId = ticket.unitId,
    leftUnitId,
    movedAt = now,
  }: { unitId?: string; leftUnitId?: string | undefined; movedAt?: Date },
) {
  const formerUnitIds = [
    ...new Set([...(ticket.formerUnitIds ?? []), ...(leftUnitId ? [leftUnitId] : [])]),
  ];
  const reporterLeft = hasReporterLeft({ ...ticket, unitId, formerUnitIds }, homeIds);
  const leftAt = getLeavingTime(ticket);
  return {
    formerUnitIds,
    reporterLeft,
    reporterLeftAt: reporterLeft ? (leftAt ?? movedAt) : null,
    ...(leftAt &&
      !reporterLeft && {
        absences: [...(ticket.absences ?? []), { from: leftAt, to: now }],
      }),
    hasWrittenSinceLeaving: reporterLeft && Boolean(ticket.hasWrittenSinceLeaving),
  };
}

/**
 * Stores whether the ticket's reporter has moved out. The ticket is written even if nothing has changed, so that two
 * simultaneous checks conflict, and the one with the older `homeIds` can't win.
 * @param leftUnitId the unit out of which the reporter has just moved, if any
 */
export async function saveReporterLeft(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  homeIds: readonly string[],
  leftUnitId?: string,
  movedAt = tx.now,
): Promise<void> {
  const fields = buildLeavingFields(ticket, homeIds, tx.now, { leftUnitId, movedAt });
  await tickets(tx).updateOne(
    { _id: ticket._id },
    {
      $set: { ...fields, residencyCheckedAt: tx.now },
      $inc: { version: fields.reporterLeft === ticket.reporterLeft ? 0 : 1 },
    },
  );
}

/** Lets a person read what was kept from them since a move-out that has been undone. */
export async function undoAbsences(
  tx: Tx<"tickets">,
  { payload, timestamp }: IncomingEvent<"resident.verified">,
): Promise<void> {
  const { userId: reporterId, buildingId, interruptedAt } = payload;
  if (!interruptedAt) return;
  const absence = { from: { $gte: new Date(interruptedAt), $lte: timestamp } };
  await tickets(tx).updateMany(
    { reporterId, buildingId, absences: { $elemMatch: absence } },
    { $pull: { absences: absence }, $inc: { version: 1 } },
  );
}

/**
 * Records that the reporter has written, if they have moved out. The main ticket gets a new version too, because it
 * shows this fact about its duplicates. Call it after the transaction's last `saveTicket`.
 */
export async function noteMessageOfFormerReporter(
  tx: Tx<"tickets">,
  { _id, reporterLeft, hasWrittenSinceLeaving, mergedInto }: TicketDoc,
): Promise<void> {
  if (!reporterLeft || hasWrittenSinceLeaving) return;
  const $inc = { version: 1 };
  await tickets(tx).updateOne({ _id }, { $set: { hasWrittenSinceLeaving: true }, $inc });
  if (mergedInto) await tickets(tx).updateOne({ _id: mergedInto.id }, { $inc });
}
