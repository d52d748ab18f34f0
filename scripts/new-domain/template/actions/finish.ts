import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { publishStep } from "../events.ts";
import { canSee, step, viewThing } from "../model.ts";
import { things } from "../repository.ts";

/** If two requests finish it at once, the second transaction starts again and finds it done. */
export const finish = implement("things.finish", ({ params, actor, ifMatch, store }) =>
  store.inTransaction(async (tx) => {
    const before = await things(tx).findOne({ _id: params.id });
    if (!before || !canSee(actor, before)) throw new NotFoundError("The thing");
    checkVersion(before, ifMatch);
    const after = step(before, "done", tx.now);
    const { _id, ...fields } = after;
    await things(tx).updateOne({ _id }, { $set: fields });
    publishStep(tx, before, after, actor.userId);
    return viewThing(after);
  }),
);
