/**
 * Stores the current state of each saga (a process such as a paid booking), so that stuck sagas can be listed. The
 * state is updated in the transaction that logs the saga's events.
 */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import { DAY_S } from "#backbone/basics";
import { makeIndexes } from "#backbone/support";
import { declareCollection } from "#shared/mongo/collection";
import type { EventDoc } from "../event-doc.ts";
import { parseSagaId, toSagaStep, type Wait } from "./saga-steps.ts";

export interface Intervention {
  step: "resumed" | "compensated";
  at: Date;
  actorId: string;
  reason: string;
}

export const sagas = declareCollection<SagaDoc>("sagas");

export interface SagaDoc {
  /** The saga's kind and the id of its booking, quote or invoice, such as `booking/<id>`. */
  _id: string;
  buildingId: string | null;
  waitsFor: Wait | null;
  /**
   * The deadline of the step that the saga waits for. It is null if that step has no deadline, or if the saga has
   * ended.
   */
  until: Date | null;
  /** The time of the latest event that changed the saga's state. */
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

/**
 * Returns the new state of each saga (a process such as a paid booking) that these events affect. The state comes from
 * the saga's latest event that sets what the saga waits for.
 */
export function computeSagaStates(docs: readonly EventDoc[]): SagaDoc[] {
  const states = new Map<string, SagaDoc>();
  for (const { sagaId, eventType, payload, timestamp: at, buildingId } of docs) {
    const wait = sagaId
      ? toSagaStep(eventType, JSON.parse(payload), at)?.wait
      : undefined;
    if (!sagaId || wait === undefined || (states.get(sagaId)?.at ?? at) > at) continue;
    states.set(sagaId, {
      _id: sagaId,
      buildingId,
      waitsFor: wait,
      until: wait?.until ? new Date(wait.until) : null,
      at,
    });
  }
  return [...states.values()];
}

/**
 * Stores the states in which these events leave their sagas. Events can arrive late or twice, so a state that is older
 * than the stored one is ignored.
 */
export async function updateSagas(
  tx: Tx<"analytics">,
  docs: readonly EventDoc[],
): Promise<void> {
  const states = computeSagaStates(docs);
  if (states.length === 0) return;
  const storedSagas = await sagas(tx)
    .find({ _id: { $in: states.map(({ _id }) => _id) } })
    .toArray();
  const newerStates = states.filter(
    ({ _id, at }) =>
      (storedSagas.find((saga) => saga._id === _id)?.at ?? new Date(0)) <= at,
  );
  if (newerStates.length === 0) return;
  await sagas(tx).bulkWrite(
    newerStates.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields }, upsert: true },
    })),
  );
}

export const viewIntervention = ({ intervention }: Pick<SagaDoc, "intervention">) =>
  intervention ? { ...intervention, at: intervention.at.toISOString() } : null;

export const viewSaga = ({ _id, buildingId, waitsFor, at, ...otherFields }: SagaDoc) => ({
  ...parseSagaId(_id),
  buildingId,
  waitsFor,
  movedAt: at.toISOString(),
  intervention: viewIntervention(otherFields),
});
