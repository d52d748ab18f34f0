/**
 * The actions with which an operator resumes or cancels a stuck saga (a process that spans services, such as a paid
 * booking). The intervention is stored, and an event tells the services involved to carry it out.
 */

import type { Store } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findSaga, loadEvents } from "../saga/find.ts";
import { intervene, isRefundOutstanding } from "../saga/intervention.ts";
import { type Intervention, sagas, viewSaga } from "../saga/saga-state.ts";
import { parseSagaId, SUBJECT_TYPE_BY_KIND } from "../saga/saga-steps.ts";

interface InterventionContext {
  params: { correlationId: string; reason: string };
  actor: Actor;
  store: Store<"analytics">;
}

async function recordIntervention(
  { params, actor, store }: InterventionContext,
  step: Intervention["step"],
) {
  const { sagaId } = await findSaga(store.db, params.correlationId);
  if (sagaId === null) throw new NotFoundError("The booking, job or house fee");
  const { reason } = params;
  const hasOutstandingRefund = isRefundOutstanding(
    await loadEvents(store.db, { sagaId }),
  );
  return store.inTransaction(async (tx) => {
    const before = await sagas(tx).findOne({ _id: sagaId });
    if (!before) throw new NotFoundError("The booking, job or house fee");
    const intervention = { step, at: tx.now, actorId: actor.userId, reason };
    const after = intervene(before, intervention, hasOutstandingRefund);
    await sagas(tx).updateOne(
      { _id: sagaId },
      { $set: { intervention: after.intervention } },
    );
    const { kind, id } = parseSagaId(sagaId);
    const { buildingId } = after;
    const payload = {
      subject: { type: SUBJECT_TYPE_BY_KIND[kind], id },
      buildingId,
      reason,
      actorId: actor.userId,
    };
    tx.publish(`saga.${step}`, payload, { aggregateId: id });
    return viewSaga(after);
  });
}

export const resumeSaga = implement("analytics.resumeSaga", (context) =>
  recordIntervention(context, "resumed"),
);
export const compensateSaga = implement("analytics.compensateSaga", (context) =>
  recordIntervention(context, "compensated"),
);
