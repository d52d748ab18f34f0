import { createRegistry, findPersonIds } from "#backbone/contracts";
import { type Migration, upgradeDocuments } from "#backbone/support";
import { community } from "../../community/contract.ts";
import { marketplace } from "../../marketplace/contract.ts";
import { tickets } from "../../tickets/contract.ts";
import type { EventDoc } from "../event-doc.ts";
import { erasePayload, toPersonField } from "../model.ts";
import { events } from "../repository.ts";

/**
 * A migration that links logged events to the authors of their reasons and titles, and erases the texts of the authors
 * who have already deleted their accounts. Events that releases up to 1.7.0 have logged lack this link.
 */
export const upgradeAuthors: Migration = async (db, logger) => {
  const registry = createRegistry([community, marketplace, tickets]);
  // A deletion is logged after the person's other events, so it does not expire before them.
  const deletions = await events(db).distinct("payload", { eventType: "user.deleted" });
  const deletedIds = new Set(
    deletions.map((payload): string => JSON.parse(payload).userId),
  );
  const buildUpdate = (doc: EventDoc) => {
    const ids = findPersonIds(
      registry.event(doc.eventType)?.def,
      JSON.parse(doc.payload),
    );
    const $set = {
      personId: toPersonField(ids),
      ...(ids.some((id) => deletedIds.has(id)) && erasePayload(doc, registry)),
    };
    return { updateOne: { filter: { _id: doc._id }, update: { $set } } };
  };
  const eventsWithTexts = events(db).find({
    eventType: {
      $in: [
        "job.status_changed",
        "mention.created",
        "quote.status_changed",
        "ticket.status_changed",
      ],
    },
    payload: /"(reason|postTitle)":"[^"]/,
  });
  await upgradeDocuments(
    eventsWithTexts,
    (batch) => events(db).bulkWrite(batch.map(buildUpdate)),
    logger,
  );
};
