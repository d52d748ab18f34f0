/**
 * A migration that marks the tickets whose reporter has written after moving out, which releases up to 1.9.0 did not
 * record. Without the mark, staff would not be asked who reads their answer, and it would never reach the reporter.
 */
import { WITHOUT_DEADLINE } from "#backbone/support";
import type { DomainMigration } from "#shared/domain/parts";
import { attachments } from "../attachments.ts";
import { history } from "../history.ts";
import { noteMessageOfFormerReporter } from "../reporter-home.ts";
import { comments, tickets } from "../repository.ts";

export const noteFormerReportersMessages: DomainMigration<"tickets"> = async (
  db,
  _,
  store,
) => {
  const filter = { reporterLeft: true, hasWrittenSinceLeaving: { $ne: true } };
  for await (const ticket of tickets(db).find(filter, WITHOUT_DEADLINE)) {
    const { _id: ticketId, reporterId } = ticket;
    const leftAt = ticket.reporterLeftAt ?? ticket.residencyCheckedAt;
    if (!leftAt || !reporterId) continue;
    const since = { ticketId, createdAt: { $gt: leftAt } };
    const message =
      (await comments(db).findOne({ ...since, authorId: reporterId })) ??
      (await attachments(db).findOne({ ...since, uploaderId: reporterId })) ??
      (await history(db).findOne({
        ticketId,
        at: { $gt: leftAt },
        actorId: reporterId,
        reason: { $ne: null },
      }));
    if (message)
      await store.inTransaction((tx) => noteMessageOfFormerReporter(tx, ticket));
  }
};
