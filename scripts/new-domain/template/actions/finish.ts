import { checkVersion, NotFoundError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { save } from "#shared/mongo/save";
import { publishStep } from "../events.ts";
import { canSee, checkStep, viewThing } from "../model.ts";
import { things } from "../repository.ts";

/**
 * Sets the status to "done". If two requests do this at the same time, one transaction is retried. It then finds the
 * status already changed, and its request is rejected.
 */
export const finish = implement("things.finish", ({ params, actor, ifMatch, store }) =>
  store.inTransaction(async (tx) => {
    const before = await things(tx).findOne({ _id: params.id });
    if (!before || !canSee(actor, before)) throw new NotFoundError("The thing");
    checkVersion(before, ifMatch);
    checkStep(before, "done");
    const after = await save(tx, things, before, { status: "done" });
    publishStep(tx, before, after, actor.userId);
    return viewThing(after);
  }),
);
