import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { keysOf, ownWords } from "../own-words.ts";

const NONE = { groups: [], version: 0 };

function checkManager(actor: Actor, buildingId: string): void {
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
}

export const getSynonyms = implement(
  "search.getSynonyms",
  async ({ params: { id }, actor, store }) => {
    checkManager(actor, id);
    const { groups, version } = (await ownWords(store.db).findOne({ _id: id })) ?? NONE;
    return { buildingId: id, groups, version };
  },
);

export const putSynonyms = implement(
  "search.putSynonyms",
  ({ params: { id, groups }, actor, store, ifMatch }) => {
    checkManager(actor, id);
    const keys = keysOf(groups);
    return store.inTransaction(async (tx) => {
      const all = ownWords(tx);
      const old = (await all.findOne({ _id: id })) ?? NONE;
      checkVersion(old, ifMatch);
      const version = old.version + 1;
      await all.updateOne(
        { _id: id },
        { $set: { groups, keys, version } },
        { upsert: true },
      );
      return { buildingId: id, groups, version };
    });
  },
);
