/**
 * Maintains a ticket's `awaitsReply` flag, which tells staff that the last message is from a resident. A message is a
 * public comment, a photo, or a change of status with a reason.
 * The initial report is not a message, because the status already shows that the ticket is new.
 */
import type { Tx } from "#backbone";
import { type Actor, isStaffOf } from "#shared/actor";
import type { TicketDoc } from "./model.ts";
import { noteMessageOfFormerReporter } from "./reporter-home.ts";
import { clearReplyMarks, setReplyMark } from "./repository.ts";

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
  const isByReporter = author.userId === reporterId && !isStaffOf(author, buildingId);
  if (isByReporter) await noteMessageOfFormerReporter(tx, ticket);
  if (!isByReporter && !mergedInto) return clearReplyMarks(tx, _id);
  await setReplyMark(tx, _id, _id, isByReporter);
  // Staff see a duplicate's mark on its main ticket. The other reporters can't read an answer on the duplicate, so
  // their marks stay.
  if (mergedInto) await setReplyMark(tx, mergedInto.id, _id, isByReporter);
}

/**
 * Returns true if a photo counts as a new message. Photos that arrive before the staff's first response are part of the
 * initial report instead.
 */
export const isPhotoReply = ({ sla }: TicketDoc, sentAt: Date): boolean =>
  sla.first_response.metAt !== null && sla.first_response.metAt < sentAt;
