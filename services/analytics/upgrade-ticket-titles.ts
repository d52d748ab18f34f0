import { isErased, type Migration, upgradeDocuments } from "#backbone/support";
import type { EventName } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";
import { events } from "./repository.ts";

/** The events that have the ticket's title since release 1.7.0. */
const EVENT_TYPES: readonly EventName[] = [
  "ticket.assigned",
  "ticket.escalated",
  "ticket.merged",
  "ticket.sla_breached",
  "ticket.status_changed",
  "ticket.unassigned",
  "ticket_comment.created",
];

/**
 * Links logged ticket titles to their reporters, so that deleting an account erases them. During an upgrade, a node of
 * 1.6.0 logs these events without the link, because it does not know that they hold personal data.
 */
export const upgradeTicketTitles: Migration = async (db, logger) => {
  async function linkToReporters(batch: readonly EventDoc[]): Promise<void> {
    for (const { _id, payload } of batch) {
      const fields = JSON.parse(payload) as { reporterId: string };
      await events(db).updateOne({ _id }, { $set: { personId: fields.reporterId } });
      if (!(await isErased(db, fields.reporterId))) continue;
      const erased = JSON.stringify({ ...fields, title: "" });
      await events(db).updateOne({ _id }, { $set: { payload: erased } });
    }
  }
  const unlinked = events(db).find({
    eventType: { $in: EVENT_TYPES },
    personId: null,
    // An event has a title only if it also has a reporter.
    payload: /"title":/,
  });
  await upgradeDocuments(unlinked, linkToReporters, logger);
};
