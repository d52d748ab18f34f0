/**
 * The current state of each saga, updated in the transaction that stores its events, so that stuck ones can be listed.
 */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { DAY_S } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import type { EventDoc } from "../event-doc.ts";
import { chapterOf, partsOf, type Wait } from "./chapters.ts";

export interface Intervention {
  step: "resumed" | "compensated";
  at: Date;
  actorId: string;
  reason: string;
}

export const sagas = declareCollection<SagaDoc>("sagas");

export interface SagaDoc {
  /** `{kind}/{id}` */
  _id: string;
  buildingId: string | null;
  waitsFor: Wait | null;
  /** Deadline of the current step. null: it has none, or the saga has ended. */
  until: Date | null;
  /** Time of the latest event that changed the state. */
  at: Date;
  /** An operator's latest intervention, if any. */
  intervention?: Intervention;
}

export async function ensureSagaIndexes(db: Db, retentionDays: number): Promise<void> {
  await makeIndexes(sagas(db), [
    {
      key: { until: 1, _id: 1 },
      partialFilterExpression: { until: { $gt: new Date(0) } },
    },
    { key: { at: 1 }, expireAfterSeconds: retentionDays * DAY_S },
  ]);
}

/** The latest state of each saga, according to its events. */
export function movedBy(docs: readonly EventDoc[]): SagaDoc[] {
  const moved = new Map<string, SagaDoc>();
  for (const { sagaId, eventType, payload, timestamp: at, buildingId } of docs) {
    const wait = sagaId ? chapterOf(eventType, JSON.parse(payload), at)?.wait : undefined;
    if (!sagaId || wait === undefined || (moved.get(sagaId)?.at ?? at) > at) continue;
    moved.set(sagaId, {
      _id: sagaId,
      buildingId,
      waitsFor: wait,
      until: wait?.until ? new Date(wait.until) : null,
      at,
    });
  }
  return [...moved.values()];
}

/** Events can arrive late or twice; older ones change nothing. */
export async function moveSagas(
  tx: Tx<"analytics">,
  docs: readonly EventDoc[],
): Promise<void> {
  const moved = movedBy(docs);
  if (moved.length === 0) return;
  const known = await sagas(tx)
    .find({ _id: { $in: moved.map(({ _id }) => _id) } })
    .toArray();
  const newer = moved.filter(
    ({ _id, at }) => (known.find((one) => one._id === _id)?.at ?? new Date(0)) <= at,
  );
  if (newer.length === 0) return;
  await sagas(tx).bulkWrite(
    newer.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields }, upsert: true },
    })),
  );
}

export const viewIntervention = ({
  intervention: last,
}: Pick<SagaDoc, "intervention">) =>
  last ? { ...last, at: last.at.toISOString() } : null;

export const viewSaga = ({ _id, buildingId, waitsFor, at, ...known }: SagaDoc) => ({
  ...partsOf(_id),
  buildingId,
  waitsFor,
  movedAt: at.toISOString(),
  intervention: viewIntervention(known),
});
