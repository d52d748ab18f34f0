import { isErased, type Migration, upgradeDocuments } from "#backbone/support";
import type { EventName } from "#shared/contract";
import type { EventDoc } from "../event-doc.ts";
import { events } from "../repository.ts";

/** The events that can have the ticket's title. */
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
 * A migration that sets `personId` to the ticket's reporter on logged events that contain a ticket's title, so that
 * deleting the reporter's account erases the title. The events that release 1.6.0 has logged have no `personId`.
 */
export const upgradeTicketTitles: Migration = async (db, logger) => {
  async function linkToReporters(batch: readonly EventDoc[]): Promise<void> {
    for (const { _id, payload } of batch) {
      const fields = JSON.parse(payload) as { reporterId: string };
      await events(db).updateOne({ _id }, { $set: { personId: fields.reporterId } });
      if (!(await isErased(db, fields.reporterId))) continue;
      const erasedPayload = JSON.stringify({ ...fields, title: "" });
      await events(db).updateOne({ _id }, { $set: { payload: erasedPayload } });
    }
  }
  const unlinkedEvents = events(db).find({
    eventType: { $in: EVENT_TYPES },
    personId: null,
    // Selects the events whose payload has a title. Every such payload also has the `reporterId` that the migration
    // needs.
    payload: /"title":/,
  });
  await upgradeDocuments(unlinkedEvents, linkToReporters, logger);
};
