/**
 * Handles comments on merged tickets. The staff's public comments on the main ticket are copied to its duplicates. A
 * resident's comments are not, because reporters must not read each other's comments.
 */

import type { Db, Filter } from "mongodb";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { type Actor, isStaffOf } from "#shared/actor";
import type { AttachmentDoc } from "../attachments.ts";
import { ReadersUnclearError } from "../errors.ts";
import { publishComment, publishPhotos } from "../events.ts";
import { getLeavingTime } from "../former-reporter.ts";
import type { CommentDoc, TicketDoc } from "../model.ts";
import {
  comments,
  loadActiveDuplicates,
  type TicketIdFilter,
  tickets,
} from "../repository.ts";
import { findStandIns } from "../teams/team.ts";

/**
 * Copies a comment on the main ticket to each of its duplicates. A duplicate keeps its copy even if the merge is
 * undone. Reporters who have moved out get a copy only if the comment is addressed to them.
 */
function copyToDuplicates(
  tx: Tx<"tickets">,
  comment: CommentDoc,
  duplicates: readonly TicketDoc[],
  authorId: string,
): void {
  for (const duplicate of duplicates) {
    if (duplicate.reporterLeft && !comment.toFormerReporter) continue;
    const copy = {
      ...comment,
      _id: newId(),
      ticketId: duplicate._id,
      copyOf: comment._id,
    };
    comments(tx).later.insertOne(copy);
    publishComment(tx, duplicate, copy, authorId);
  }
}

/**
 * Returns the filter that lists each comment of a ticket and its duplicates once. Copies outlast their merge, so the
 * original may be on any of these tickets, or on none. In that case one copy is listed, the main ticket's if it has one.
 */
export async function buildRepeatFilter(
  db: Db,
  mainId: string,
  { ticketId }: TicketIdFilter,
): Promise<Filter<CommentDoc>> {
  if (typeof ticketId === "string" || ticketId.$in.length === 1) return {};
  const rows = await comments(db)
    .find({ ticketId }, { projection: { ticketId: 1, copyOf: 1 }, sort: { _id: 1 } })
    .toArray();
  const ids = new Set(rows.map(({ _id }) => _id));
  const copyIdByOriginal = new Map<string, string>();
  for (const { _id, ticketId, copyOf } of rows) {
    if (!copyOf || ids.has(copyOf)) continue;
    if (ticketId === mainId || !copyIdByOriginal.has(copyOf))
      copyIdByOriginal.set(copyOf, _id);
  }
  const copyIds = [...copyIdByOriginal.values()];
  return { $or: [{ copyOf: { $exists: false } }, { _id: { $in: copyIds } }] };
}

/**
 * Sends a public comment to the people on the ticket and on its duplicates.
 * @throws ReadersUnclearError if staff have left `toFormerReporter` open, although such a reporter has written. The
 * comment may then be the answer, or may be meant for the present residents.
 */
export async function sendComment(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  comment: CommentDoc,
  actor: Actor,
  toFormerReporter: boolean | undefined,
): Promise<void> {
  await publishReply(tx, ticket, comment, actor);
  const isByStaff = isStaffOf(actor, ticket.buildingId);
  if (!isByStaff && actor.userId === ticket.reporterId) return;
  const duplicates = await loadActiveDuplicates(tx, ticket._id);
  const hasFormerWritten = [ticket, ...duplicates].some(
    (member) => getLeavingTime(member) && member.hasWrittenSinceLeaving,
  );
  if (isByStaff && hasFormerWritten && toFormerReporter === undefined)
    throw new ReadersUnclearError(
      "They have written since. Should they read this comment? Send toFormerReporter as true or false.",
    );
  copyToDuplicates(tx, comment, duplicates, actor.userId);
}

/**
 * Publishes the event for a public comment, or for photos without a text. If the ticket is a duplicate, the event
 * names the main ticket's current assignee and team, because they do the work.
 */
export async function publishReply(
  tx: Tx<"tickets">,
  ticket: TicketDoc,
  reply: CommentDoc | AttachmentDoc,
  actor: Actor,
): Promise<void> {
  const mainTicket =
    ticket.mergedInto && (await tickets(tx).findOne({ _id: ticket.mergedInto.id }));
  const ticketWithAssignee = mainTicket
    ? { ...ticket, assigneeId: mainTicket.assigneeId, teamId: mainTicket.teamId }
    : ticket;
  const isByStaff = isStaffOf(actor, ticket.buildingId);
  const watcherIds = isByStaff ? undefined : await findStandIns(tx, ticketWithAssignee);
  const audience = { watcherIds, main: mainTicket };
  if ("body" in reply)
    publishComment(tx, ticketWithAssignee, reply, actor.userId, audience);
  else publishPhotos(tx, ticketWithAssignee, reply, actor.userId, audience);
}
