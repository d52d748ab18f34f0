import type { BatchHandler, Tx } from "#backbone";
import { findErasedPersonId, type Registry } from "#backbone/contracts";
import { whoHasLeft } from "#backbone/support";
import type { EventName } from "#shared/contract";
import { UNHURRIED } from "#shared/flow/lingering";
import { auditDocs } from "../audit.ts";
import type { EventDoc } from "../event-doc.ts";
import { type AnyEvent, countsOf, erasedPayload, eventDoc } from "../model.ts";
import { audit, counts, events } from "../repository.ts";
import { moveSagas } from "../saga/stories.ts";

/** Number of events processed at once when a person's data are erased. Long-term residents have some thousands. */
const PORTION = 1_000;

/** Stores and counts every event, also those of other teams, and erases the data of deleted accounts. */
export const onAny: BatchHandler<EventName, "analytics"> = {
  ...UNHURRIED,
  foreign: true,
  async handleAll(arrivals, { registry }) {
    const [{ tx }] = arrivals;
    const all = arrivals.map(({ event }) => ({
      event,
      def: registry.event(event.eventType)?.def,
    }));
    const docs = all.map(({ event, def }) => eventDoc(event as AnyEvent, def, tx.now));
    const gone = all.flatMap(
      ({ event, def }) => findErasedPersonId(def, event.payload) ?? [],
    );
    const named = docs.flatMap(({ personId }) => personId ?? []);
    const left = new Set([...gone, ...(await whoHasLeft(tx, named))]);
    for (const doc of docs)
      if (doc.personId !== null && left.has(doc.personId))
        doc.payload = erasedPayload(doc, registry);
    // A replay older than the inbox finds the event here and is not counted again.
    const fresh = await events(tx).insertMissing(docs);
    count(tx, fresh);
    await audit(tx).insertMissing(auditDocs(fresh));
    await moveSagas(tx, docs);
    await forget(tx, registry, gone);
  },
};

function count(tx: Tx<"analytics">, docs: readonly EventDoc[]): void {
  const { later } = counts(tx);
  for (const { _id, count, ...fields } of countsOf(docs))
    later.updateOne({ _id }, { $inc: { count }, $setOnInsert: fields }, { upsert: true });
}

async function forget(
  tx: Tx<"analytics">,
  registry: Registry,
  personIds: readonly string[],
): Promise<void> {
  if (personIds.length === 0) return;
  const theirs = events(tx).find(
    { personId: { $in: [...personIds] } },
    { batchSize: PORTION },
  );
  while (await theirs.hasNext()) {
    const portion = theirs.readBufferedDocuments();
    await events(tx).bulkWrite(
      portion.map((doc) => ({
        updateOne: {
          filter: { _id: doc._id },
          update: { $set: { payload: erasedPayload(doc, registry) } },
        },
      })),
    );
  }
}
