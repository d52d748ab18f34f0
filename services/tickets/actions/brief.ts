import { DAY_MS, later, NotFoundError } from "#backbone/basics";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { createIdLoader } from "#shared/mongo/by-id";
import { buildFilterWithDuplicates, comments, tickets } from "../repository.ts";
import { AUTO_CLOSE_DAYS } from "../transitions.ts";

/**
 * Returns a text with its author, or null if there is no author. So the text of somebody who has deleted their account
 * is not copied into new e-mails.
 */
const toAuthoredText = (authorId: string | null | undefined, text = "") =>
  authorId ? { authorId, text } : null;

export const brief = implement("tickets.brief", async (context) => {
  const { id, commentId } = context.params;
  const { db } = context.store;
  const ticket = await createIdLoader(tickets(db))(id);
  if (!ticket) throw new NotFoundError("The ticket");
  const comment =
    commentId === undefined
      ? null
      : await comments(db).findOne({
          _id: commentId,
          ...(await buildFilterWithDuplicates(db, id)),
          visibility: "public",
        });
  const { title, priority, unitId, status, stepAt } = ticket;
  const names = await loadNames(context, { units: [unitId] });
  const closesAt = status === "resolved" ? later(stepAt, AUTO_CLOSE_DAYS * DAY_MS) : null;
  return {
    title,
    place: names.place(unitId),
    priority,
    solveBy: ticket.sla.solution.dueAt.toISOString(),
    deferUntil: ticket.deferUntil?.toISOString() ?? null,
    closesAt: closesAt?.toISOString() ?? null,
    description: toAuthoredText(ticket.reporterId, ticket.description),
    comment: toAuthoredText(comment?.authorId, comment?.body),
  };
});
