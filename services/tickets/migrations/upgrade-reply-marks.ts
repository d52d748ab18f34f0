/**
 * A migration that computes the `awaitsReply` flag from the stored messages, for tickets that an earlier release has
 * written.
 */
import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments } from "#backbone/support";
import { attachments } from "../attachments.ts";
import { getUnfinishedIndexName, UNFINISHED_STATUSES } from "../desk/indexes.ts";
import { type HistoryDoc, history } from "../history.ts";
import type { TicketDoc } from "../model.ts";
import { isPhotoReply } from "../reply-mark.ts";
import { comments, tickets } from "../repository.ts";
import { FINAL_STATUSES } from "../states.ts";

export async function backfillAwaitsReply(
  db: Db,
  logger: Pick<Logger, "info">,
): Promise<void> {
  async function correctBatch(batch: readonly TicketDoc[]): Promise<void> {
    const awaitingIds = await findAwaitingIds(db, batch);
    const correctedTickets = batch
      .filter(({ _id, awaitsReply = false }) => awaitsReply !== awaitingIds.has(_id))
      .map((ticket) => ({ ...ticket, awaitsReply: !ticket.awaitsReply }));
    if (correctedTickets.length === 0) return;
    await tickets(db).bulkWrite(
      correctedTickets.map(({ _id, awaitsReply }) => ({
        updateOne: { filter: { _id }, update: { $set: { awaitsReply } } },
      })),
    );
    // The corrected tickets are checked again, because a new message may have arrived between the read and the update.
    await correctBatch(correctedTickets);
  }
  const hint = getUnfinishedIndexName("created");
  const unfinishedTickets = tickets(db).find(
    { status: { $in: UNFINISHED_STATUSES } },
    { hint },
  );
  await upgradeDocuments(unfinishedTickets, correctBatch, logger);
  // Clear the flag on closed and cancelled tickets. A ticket that an earlier release has closed may still have it.
  await tickets(db).updateMany(
    { awaitsReply: true, status: { $in: FINAL_STATUSES } },
    { $set: { awaitsReply: false } },
  );
}

const isMessage = ({ actorId, reason, changes }: HistoryDoc): boolean =>
  changes.some(({ field, to }) =>
    field === "status"
      ? to === "resolved" || (reason !== null && !actorId?.startsWith("system:"))
      : field === "visitAt" && to !== null,
  );

/** Returns the ids of the tickets whose last message is from a resident. Messages on a ticket's duplicates count too. */
async function findAwaitingIds(
  db: Db,
  batch: readonly TicketDoc[],
): Promise<Set<string>> {
  const ids = batch.map(({ _id }) => _id);
  const duplicates = await tickets(db)
    .find({ "mergedInto.id": { $in: ids } })
    .toArray();
  const byId = new Map([...batch, ...duplicates].map((ticket) => [ticket._id, ticket]));
  const ticketId = { $in: [...byId.keys()] };
  const reporterIds = [...byId.values()].flatMap(({ reporterId }) => reporterId ?? []);
  const [publicComments, photos, historyEntries, staffIds] = await Promise.all([
    comments(db)
      .find({ ticketId, visibility: "public" }, { projection: { body: 0 } })
      .toArray(),
    attachments(db).find({ ticketId }).toArray(),
    history(db).find({ ticketId }).toArray(),
    // This service stores no roles, so a reporter counts as staff if any ticket is assigned to them.
    tickets(db).distinct("assigneeId", { assigneeId: { $in: reporterIds } }),
  ]);
  const getTicket = (doc: { ticketId: string }) => byId.get(doc.ticketId) as TicketDoc;
  const messages = [
    ...publicComments.map((doc) => ({ ...doc, at: doc.createdAt })),
    ...photos
      .filter((doc) => isPhotoReply(getTicket(doc), doc.createdAt))
      .map((doc) => ({ ...doc, at: doc.createdAt, authorId: doc.uploaderId })),
    ...historyEntries
      .filter((doc) => isMessage(doc) && !getTicket(doc).mergedInto)
      .map((doc) => ({ ...doc, authorId: doc.actorId })),
  ].sort((a, b) => a.at.getTime() - b.at.getTime());
  const awaitingIds = new Set<string>();
  for (const message of messages) {
    const ticket = getTicket(message);
    const { authorId } = message;
    const isResident =
      authorId !== null &&
      authorId === ticket.reporterId &&
      !ticket.isForBuilding &&
      !(ticket.caller && !ticket.recordedById) &&
      !staffIds.includes(authorId);
    const answeredIds = duplicates
      .filter(({ mergedInto }) => mergedInto?.id === ticket._id)
      .map(({ _id }) => _id);
    if (isResident) awaitingIds.add(ticket._id);
    else for (const id of [ticket._id, ...answeredIds]) awaitingIds.delete(id);
  }
  const mainIds = duplicates.flatMap(({ _id, mergedInto }) =>
    mergedInto && awaitingIds.has(_id) ? [mergedInto.id] : [],
  );
  return new Set([...awaitingIds, ...mainIds]);
}
