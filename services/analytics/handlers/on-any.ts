import type { BatchHandler, Tx } from "#backbone";
import { findErasedPersonId, type Registry } from "#backbone/contracts";
import { findErasedIds } from "#backbone/support";
import type { EventName } from "#shared/contract";
import { LONG_LINGER } from "#shared/flow/lingering";
import { buildAuditDocs } from "../audit.ts";
import type { EventDoc } from "../event-doc.ts";
import { type AnyEvent, buildEventDoc, computeCounts, erasePayload } from "../model.ts";
import { audit, counts, events } from "../repository.ts";
import { updateSagas } from "../saga/saga-state.ts";

/**
 * The number of logged events that are updated at once when a person's data are erased. A long-term resident can have
 * thousands of events.
 */
const ERASURE_BATCH_SIZE = 1_000;

/**
 * The handler for all events, including those of external services. It logs and counts each event, and updates the
 * audit log and the sagas' state. When an account is deleted, it erases that person's data from the logged events.
 */
export const onAny: BatchHandler<EventName, "analytics"> = {
  ...LONG_LINGER,
  foreign: true,
  async handleAll(batch, { registry }) {
    const [{ tx }] = batch;
    const eventsWithDefs = batch.map(({ event }) => ({
      event,
      def: registry.event(event.eventType)?.def,
    }));
    const docs = eventsWithDefs.map(({ event, def }) =>
      buildEventDoc(event as AnyEvent, def, tx.now),
    );
    const deletedUserIds = eventsWithDefs.flatMap(
      ({ event, def }) => findErasedPersonId(def, event.payload) ?? [],
    );
    const personIds = docs.flatMap(({ personId }) => personId ?? []);
    const erasedUserIds = new Set([
      ...deletedUserIds,
      ...(await findErasedIds(tx, personIds)),
    ]);
    for (const doc of docs)
      if ([doc.personId ?? []].flat().some((id) => erasedUserIds.has(id)))
        Object.assign(doc, erasePayload(doc, registry));
    // The inbox, which records handled events to filter out duplicates, forgets an event after a while. An event that
    // is replayed later reaches this handler again. It is already in the log, so it is not inserted or counted a second
    // time.
    const insertedDocs = await events(tx).insertMissing(docs);
    incrementCounts(tx, insertedDocs);
    await audit(tx).insertMissing(buildAuditDocs(insertedDocs));
    await updateSagas(tx, docs);
    await erasePersonalData(tx, registry, deletedUserIds);
  },
};

function incrementCounts(tx: Tx<"analytics">, docs: readonly EventDoc[]): void {
  const { later } = counts(tx);
  for (const { _id, count, ...fields } of computeCounts(docs))
    later.updateOne({ _id }, { $inc: { count }, $setOnInsert: fields }, { upsert: true });
}

async function erasePersonalData(
  tx: Tx<"analytics">,
  registry: Registry,
  personIds: readonly string[],
): Promise<void> {
  if (personIds.length === 0) return;
  const cursor = events(tx).find(
    { personId: { $in: [...personIds] } },
    { batchSize: ERASURE_BATCH_SIZE },
  );
  while (await cursor.hasNext()) {
    const docs = cursor.readBufferedDocuments();
    await events(tx).bulkWrite(
      docs.map((doc) => ({
        updateOne: {
          filter: { _id: doc._id },
          update: { $set: erasePayload(doc, registry) },
        },
      })),
    );
  }
}
