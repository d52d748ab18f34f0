import { implement } from "#shared/domain/implement";
import { attachments } from "../attachments.ts";
import { views } from "../desk/views.ts";
import { NOT_FOR_CALLER } from "../model.ts";
import { loadTicketNames } from "../names.ts";
import { comments, tickets } from "../repository.ts";
import { viewComment, viewTicket } from "../views.ts";

export const exportPerson = implement("tickets.exportPerson", async (context) => {
  const { userId } = context.params;
  const { db } = context.store;
  const [ownTickets, ownComments, savedViews, uploads] = await Promise.all([
    tickets(db)
      .find({ reporterId: userId, ...NOT_FOR_CALLER })
      .sort({ _id: 1 })
      .toArray(),
    comments(db).find({ authorId: userId }).sort({ _id: 1 }).toArray(),
    views(db).find({ ownerId: userId }).sort({ _id: 1 }).toArray(),
    attachments(db).find({ uploaderId: userId }).sort({ _id: 1 }).toArray(),
  ]);
  const names = await loadTicketNames(context, ownTickets, [userId]);
  return {
    views: savedViews.map(({ name, filter }) => ({ name, filter })),
    tickets: ownTickets.map((ticket) => viewTicket(ticket, names)),
    comments: ownComments.map((comment) => viewComment(comment, names)),
    attachments: uploads.map(({ _id: id, ticketId, name, type, bytes }) => ({
      id,
      ticketId,
      name,
      type,
      bytes,
    })),
  };
});
