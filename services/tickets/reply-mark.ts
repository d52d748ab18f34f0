/**
 * Maintains a ticket's `awaitsReply` flag, which tells staff that the last message is from a resident. A message is a
 * public comment, a photo, or a change of status with a reason.
 * The initial report is not a message, because the status already shows that the ticket is new.
 */
import type { Tx } from "#backbone";
import { type Actor, isStaffOf } from "#shared/actor";
import type { TicketDoc } from "./model.ts";
import { tickets } from "./repository.ts";

/**
 * Sets or clears `awaitsReply` after a public comment or a photo. The ticket's version stays the same, so that a
 * comment does not invalidate somebody's `If-Match` header.
 * Call it after the transaction's last `saveTicket`, because that function would write the old flag back.
 */
export async function updateAwaitsReply(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  author: Actor,
): Promise<void> {
  const { _id, reporterId, buildingId, mergedInto } = ticket;
  const awaitsReply = author.userId === reporterId && !isStaffOf(author, buildingId);
  // A message on a duplicate also updates its main ticket, because staff read the message there.
  const ticketAndMainFilter = { _id: { $in: [_id, mergedInto?.id ?? _id] } };
  const filter = awaitsReply
    ? ticketAndMainFilter
    : { $or: [ticketAndMainFilter, { "mergedInto.id": _id }] };
  await tickets(tx).updateMany(filter, { $set: { awaitsReply } });
}

/**
 * Returns true if a photo counts as a new message. Photos that arrive before the staff's first response are part of the
 * initial report instead.
 */
export const isPhotoReply = ({ sla }: TicketDoc, sentAt: Date): boolean =>
  sla.first_response.metAt !== null && sla.first_response.metAt < sentAt;
