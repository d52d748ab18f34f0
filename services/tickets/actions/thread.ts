import { NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { buildReporterFilter } from "../former-reporter.ts";
import { comments, tickets } from "../repository.ts";

/**
 * The maximum number of comments in a thread. The latest are returned, because they describe the current state of the
 * problem.
 */
const MAX_COMMENTS = 200;

export const thread = implement(
  "tickets.thread",
  async ({ params: { id }, store: { db } }) => {
    const ticket = await tickets(db).findOne({ _id: id });
    if (!ticket) throw new NotFoundError("The ticket");
    const latestComments = await comments(db)
      .find({ ticketId: id, visibility: "public", ...buildReporterFilter([ticket]) })
      .sort({ _id: -1 })
      .limit(MAX_COMMENTS)
      .toArray();
    const {
      version: revision,
      buildingId,
      reporterId: authorId,
      title,
      description: text,
    } = ticket;
    return {
      revision,
      buildingId,
      authorId,
      title,
      text,
      comments: latestComments.toReversed().map(({ _id, authorId, body }) => ({
        id: _id,
        authorId,
        text: body,
      })),
    };
  },
);
