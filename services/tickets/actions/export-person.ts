import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { createFileLinker, loadFileSecret } from "#shared/files/links";
import { attachments, FILE_LINK_PATH } from "../attachments.ts";
import { views } from "../desk/views.ts";
import { buildReporterFilter, redactHistoryEntry } from "../former-reporter.ts";
import { collectNameIds, history, viewHistoryEntry } from "../history.ts";
import { NOT_FOR_BUILDING } from "../model.ts";
import { loadTicketNames } from "../names.ts";
import { comments, tickets } from "../repository.ts";
import { canWorkOn } from "../rights.ts";
import { viewComment, viewTicket } from "../views.ts";

const oldestFirst = { sort: { _id: 1 } } as const;

/** Exports what the person has written, and what they may read on their own tickets. Internal comments are left out. */
export const exportPerson = implement("tickets.exportPerson", async (context) => {
  const { userId } = context.params;
  const { db } = context.store;
  const [actor, ownTickets, ownComments, savedViews, uploads] = await Promise.all([
    context.call("iam.getActor", { userId }),
    tickets(db)
      .find({ reporterId: userId, ...NOT_FOR_BUILDING }, oldestFirst)
      .toArray(),
    comments(db).find({ authorId: userId }, oldestFirst).toArray(),
    views(db).find({ ownerId: userId }, oldestFirst).toArray(),
    attachments(db).find({ uploaderId: userId }, oldestFirst).toArray(),
  ]);
  const ownTicketsById = new Map(ownTickets.map((ticket) => [ticket._id, ticket]));
  const onOwnTickets = { ticketId: { $in: [...ownTicketsById.keys()] } };
  const withText = {
    $or: [{ reason: { $ne: null } }, { "changes.field": "resolution" }],
  };
  const [replies, entries, ticketsOfUploads] = await Promise.all([
    comments(db)
      .find(
        {
          ...onOwnTickets,
          visibility: "public",
          authorId: { $ne: userId },
          ...buildReporterFilter(ownTickets, actor),
        },
        oldestFirst,
      )
      .toArray(),
    history(db)
      .find({ $or: [onOwnTickets, { actorId: userId, ...withText }] }, oldestFirst)
      .toArray(),
    tickets(db)
      .find({ _id: { $in: uploads.map(({ ticketId }) => ticketId) } })
      .toArray(),
  ]);
  const ownHistory = entries.map((entry) => {
    const ticket = ownTicketsById.get(entry.ticketId);
    if (ticket) return redactHistoryEntry(entry, ticket, actor);
    // On other people's tickets, only the changes that explain the person's own reasons and resolutions are exported.
    // A replaced resolution is somebody else's text.
    const changes = entry.changes
      .filter(({ field }) => field === "status" || field === "resolution")
      .map((change) =>
        change.field === "resolution" ? { ...change, from: null } : change,
      );
    return { ...entry, changes };
  });
  const names = await loadTicketNames(context, ownTickets, [
    userId,
    ...replies.map(({ authorId }) => authorId),
  ]);
  const historyNames = await loadNames(context, collectNameIds(ownHistory));
  const readableIds = new Set(
    ticketsOfUploads.filter((ticket) => canWorkOn(actor, ticket)).map(({ _id }) => _id),
  );
  const buildLinks = createFileLinker(
    FILE_LINK_PATH,
    await loadFileSecret(db),
    context.now,
  );
  return {
    views: savedViews.map(({ name, filter }) => ({ name, filter })),
    tickets: ownTickets.map((ticket) => viewTicket(ticket, names)),
    comments: ownComments.map((comment) => viewComment(comment, names)),
    replies: replies.map((comment) => viewComment(comment, names)),
    history: ownHistory.map((entry) => ({
      ticketId: entry.ticketId,
      ...viewHistoryEntry(entry, historyNames),
    })),
    attachments: uploads.map((upload) => {
      const { _id: id, ticketId, name, type, bytes } = upload;
      const url = readableIds.has(ticketId) ? buildLinks(id, upload).url : null;
      return { id, ticketId, name, type, bytes, url };
    }),
  };
});
