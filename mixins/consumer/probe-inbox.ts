import { libraryCollection } from "../base/mongo/library-collection.ts";
import { withTransaction } from "../base/mongo/with-transaction.ts";
import { newId } from "../base/util/values/ids.ts";
import { addInboxEntries, INBOX, inboxKey } from "../idempotency/inbox.ts";
import type { ConsumerContext } from "./work-item.ts";

/**
 * Tests whether MongoDB accepts the write that every handled event needs. It inserts a dummy entry into the inbox (the
 * record of handled events), and deletes it in the same transaction.
 */
export function probeInbox({ backbone, service, db }: ConsumerContext): Promise<void> {
  const eventId = newId();
  const _id = inboxKey(service, eventId);
  const entryFields = {
    _id,
    consumer: service,
    eventId,
    eventType: "probe",
    at: backbone.clock(),
  };
  return withTransaction(backbone.client, async (_, run) => {
    addInboxEntries(db, run, [
      { ...entryFields, attempt: 1, episode: 1, result: "ignored" },
    ]);
    run.add(libraryCollection(db, INBOX), { name: "deleteOne", filter: { _id } });
  });
}
