import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { buildingSynonyms, normaliseGroups } from "../building-synonyms.ts";

const NO_SYNONYMS = { groups: [], version: 0 };

function checkManager(actor: Actor, buildingId: string): void {
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
}

export const getSynonyms = implement(
  "search.getSynonyms",
  async ({ params: { id }, actor, store }) => {
    checkManager(actor, id);
    const { groups, version } =
      (await buildingSynonyms(store.db).findOne({ _id: id })) ?? NO_SYNONYMS;
    return { buildingId: id, groups, version };
  },
);

export const putSynonyms = implement(
  "search.putSynonyms",
  ({ params: { id, groups }, actor, store, ifMatch }) => {
    checkManager(actor, id);
    const keys = normaliseGroups(groups);
    return store.inTransaction(async (tx) => {
      const collection = buildingSynonyms(tx);
      const previous = (await collection.findOne({ _id: id })) ?? NO_SYNONYMS;
      checkVersion(previous, ifMatch);
      const version = previous.version + 1;
      await collection.updateOne(
        { _id: id },
        { $set: { groups, keys, version } },
        { upsert: true },
      );
      return { buildingId: id, groups, version };
    });
  },
);
