/** The collections and indexes of the event log, the buildings' audit log and the daily event counts. */
import type { Db } from "mongodb";
import { DAY_S } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import type { AuditDoc } from "./audit.ts";
import type { EventDoc } from "./event-doc.ts";
import { ensureSagaIndexes } from "./saga/saga-state.ts";

export const audit = declareCollection<AuditDoc>("audit_of_buildings");
export const events = declareCollection<EventDoc>("events");
export const counts = declareCollection<CountDoc>("daily_counts");

export interface CountDoc {
  /** The id has the form `{day}|{buildingId}|{eventType}`, so the counts sort by day. */
  _id: string;
  day: string;
  buildingId: string | null;
  eventType: string;
  count: number;
}

export async function ensureIndexes(db: Db, retentionDays: number): Promise<void> {
  await Promise.all([
    makeIndexes(events(db), [
      { key: { eventType: 1, _id: 1 } },
      { key: { correlationId: 1, _id: 1 } },
      { key: { aggregateId: 1, _id: 1 } },
      // `$gt: ""` limits the partial index to documents with a string. `$type` would do so too, but MongoDB would then
      // not use the index for queries by id.
      {
        name: "person",
        key: { personId: 1 },
        partialFilterExpression: { personId: { $gt: "" } },
      },
      { key: { actorId: 1, _id: 1 } },
      { key: { sagaId: 1, _id: 1 }, partialFilterExpression: { sagaId: { $gt: "" } } },
      { key: { receivedAt: 1 }, expireAfterSeconds: retentionDays * DAY_S },
    ]),
    ensureSagaIndexes(db, retentionDays),
    audit(db).createIndexes([
      { key: { buildingId: 1, _id: -1 } },
      { key: { buildingId: 1, eventType: 1, _id: -1 } },
    ]),
    makeIndexes(counts(db), [{ key: { buildingId: 1, _id: 1 } }]),
  ]);
}
