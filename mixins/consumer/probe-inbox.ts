import { claim, INBOX, inboxKey } from "../idempotency/inbox.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { withTransaction } from "../mongo/with-transaction.ts";
import { newId } from "../util/values/ids.ts";
import type { WorkContext } from "./work-item.ts";

/** Tests whether MongoDB accepts what every delivery needs: it inserts an inbox entry and deletes it, in one transaction. */
export function probeInbox({ backbone, service, db }: WorkContext): Promise<void> {
  const eventId = newId();
  const _id = inboxKey(service, eventId);
  const about = {
    _id,
    consumer: service,
    eventId,
    eventType: "probe",
    at: backbone.clock(),
  };
  return withTransaction(backbone.client, async (_, run) => {
    claim(db, run, [{ ...about, attempt: 1, episode: 1, result: "ignored" }]);
    run.add(ownCollection(db, INBOX), { name: "deleteOne", filter: { _id } });
  });
}
