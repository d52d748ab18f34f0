import { NotFoundError, newId } from "#backbone/basics";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { publishCreated } from "../events.ts";
import { newThing, viewThing } from "../model.ts";
import { things } from "../repository.ts";

export const create = implement(
  "things.create",
  async ({ params, actor, store, now }) => {
    if (!belongsTo(actor, params.buildingId)) throw new NotFoundError("The building");
    const thing = newThing(newId(), params, actor.userId, now);
    return store.inTransaction(async (tx) => {
      things(tx).later.insertOne(thing);
      publishCreated(tx, thing, actor.userId);
      return viewThing(thing);
    });
  },
);
