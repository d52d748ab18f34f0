import { implement } from "#shared/domain/implement";
import { viewThing } from "../model.ts";
import { things } from "../repository.ts";

export const exportPerson = implement(
  "things.exportPerson",
  async ({ params, store }) => {
    const found = await things(store.db)
      .find({ ownerId: params.userId })
      .sort({ _id: 1 })
      .toArray();
    return { things: found.map(viewThing) };
  },
);
