/** Derives the mark of `reply-mark.ts` from the stored messages, for tickets that an earlier release has written. */
import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments } from "#backbone/support";
import { attachments } from "./attachments.ts";
import { UNFINISHED, unfinishedIndex } from "./desk/indexes.ts";
import { type HistoryDoc, history } from "./history.ts";
import { isForCaller, type TicketDoc } from "./model.ts";
import { isPhotoReply } from "./reply-mark.ts";
import { comments, tickets } from "./repository.ts";
import { FINAL } from "./states.ts";

export async function upgradeReplyMarks(
  db: Db,
  logger: Pick<Logger, "info">,
): Promise<void> {
  async function correct(batch: readonly TicketDoc[]): Promise<void> {
    const awaiting = await findAwaitingIds(db, batch);
    const corrected = batch
      .filter(({ _id, awaitsReply = false }) => awaitsReply !== awaiting.has(_id))
      .map((ticket) => ({ ...ticket, awaitsReply: !ticket.awaitsReply }));
    if (corrected.length === 0) return;
    await tickets(db).bulkWrite(
      corrected.map(({ _id, awaitsReply }) => ({
        updateOne: { filter: { _id }, update: { $set: { awaitsReply } } },
      })),
    );
    // These tickets are checked again, because somebody may have written between the read and the update.
    await correct(corrected);
  }
  const hint = unfinishedIndex("created");
  const unfinished = tickets(db).find({ status: { $in: UNFINISHED } }, { hint });
  await upgradeDocuments(unfinished, correct, logger);
  // During an upgrade, an old node may have closed a marked ticket.
  await tickets(db).updateMany(
    { awaitsReply: true, status: { $in: FINAL } },
    { $set: { awaitsReply: false } },
  );
}

const isMessage = ({ actorId, reason, changes }: HistoryDoc): boolean =>
  changes.some(({ field, to }) =>
    field === "status"
      ? to === "resolved" || (reason !== null && !actorId?.startsWith("system:"))
      : field === "visitAt" && to !== null,
  );

/** Returns the ids of the tickets whose last message, including those of their duplicates, is a resident's. */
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
  const [written, photos, entries, staffIds] = await Promise.all([
    comments(db)
      .find({ ticketId, visibility: "public" }, { projection: { body: 0 } })
      .toArray(),
    attachments(db).find({ ticketId }).toArray(),
    history(db).find({ ticketId }).toArray(),
    // This service stores no roles, so a reporter who has been assigned a ticket counts as staff.
    tickets(db).distinct("assigneeId", { assigneeId: { $in: reporterIds } }),
  ]);
  const getTicket = (doc: { ticketId: string }) => byId.get(doc.ticketId) as TicketDoc;
  const messages = [
    ...written.map((doc) => ({ ...doc, at: doc.createdAt })),
    ...photos
      .filter((doc) => isPhotoReply(getTicket(doc), doc.createdAt))
      .map((doc) => ({ ...doc, at: doc.createdAt, authorId: doc.uploaderId })),
    ...entries
      .filter((doc) => isMessage(doc) && !getTicket(doc).mergedInto)
      .map((doc) => ({ ...doc, authorId: doc.actorId })),
  ].sort((a, b) => a.at.getTime() - b.at.getTime());
  const awaiting = new Set<string>();
  for (const message of messages) {
    const ticket = getTicket(message);
    const { authorId } = message;
    const isResident =
      authorId !== null &&
      authorId === ticket.reporterId &&
      !isForCaller(ticket) &&
      !staffIds.includes(authorId);
    for (const id of [ticket._id, ticket.mergedInto?.id ?? ticket._id])
      if (isResident) awaiting.add(id);
      else awaiting.delete(id);
  }
  return awaiting;
}
