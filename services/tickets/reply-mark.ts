/**
 * The desk marks a ticket whose last message is a resident's. A message is a public comment, a photo, or a change of
 * status with a reason. The first report is no message, because its status already shows that the ticket is new.
 */
import type { Tx } from "#backbone";
import { type Actor, isStaffOf } from "#shared/actor";
import type { TicketDoc } from "./model.ts";
import { tickets } from "./repository.ts";

/**
 * Sets or clears the mark after a public comment or a photo. The version stays the same, so that a comment does not
 * invalidate somebody's `If-Match`. Call it after the transaction's last `saveTicket`, which would restore the old mark.
 */
export async function markReply(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  author: Actor,
): Promise<void> {
  const { _id, reporterId, buildingId, mergedInto } = ticket;
  const awaitsReply = author.userId === reporterId && !isStaffOf(author, buildingId);
  // The desk shows a duplicate's messages on its main ticket.
  const withMain = { _id: { $in: [_id, mergedInto?.id ?? _id] } };
  const affected = awaitsReply ? withMain : { $or: [withMain, { "mergedInto.id": _id }] };
  await tickets(tx).updateMany(affected, { $set: { awaitsReply } });
}

/** Photos that arrive before the staff's first response belong to the report. */
export const isPhotoReply = ({ sla }: TicketDoc, sentAt: Date): boolean =>
  sla.first_response.metAt !== null && sla.first_response.metAt < sentAt;
