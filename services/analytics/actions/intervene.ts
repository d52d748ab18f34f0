/** An operator's intervention in a saga. It is recorded, and an event informs the services involved. */

import type { Store } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import type { Actor } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { partsOf, SUBJECTS } from "../saga/chapters.ts";
import { findSaga } from "../saga/find.ts";
import { intervene } from "../saga/intervention.ts";
import { type Intervention, sagas, viewSaga } from "../saga/stories.ts";

interface Caller {
  params: { correlationId: string; reason: string };
  actor: Actor;
  store: Store<"analytics">;
}

async function stepIn({ params, actor, store }: Caller, step: Intervention["step"]) {
  const { sagaId } = await findSaga(store.db, params.correlationId);
  if (sagaId === null) throw new NotFoundError("The booking, job or house fee");
  const { reason } = params;
  return store.inTransaction(async (tx) => {
    const before = await sagas(tx).findOne({ _id: sagaId });
    if (!before) throw new NotFoundError("The booking, job or house fee");
    const after = intervene(before, { step, at: tx.now, actorId: actor.userId, reason });
    await sagas(tx).updateOne(
      { _id: sagaId },
      { $set: { intervention: after.intervention } },
    );
    const { kind, id } = partsOf(sagaId);
    const { buildingId } = after;
    const told = {
      subject: { type: SUBJECTS[kind], id },
      buildingId,
      reason,
      actorId: actor.userId,
    };
    tx.publish(`saga.${step}`, told, { aggregateId: id });
    return viewSaga(after);
  });
}

export const resumeSaga = implement("analytics.resumeSaga", (context) =>
  stepIn(context, "resumed"),
);
export const compensateSaga = implement("analytics.compensateSaga", (context) =>
  stepIn(context, "compensated"),
);
