/**
 * Keeps a copy of the list of retired buildings, whose tickets are left out of the daily work. A job loads the whole
 * list, so the order of events does not matter, and buildings that an earlier release has retired are included.
 */
import { type Backbone, type HandlersOf, type JobKind, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { type DbOrTx, declareCollection } from "#shared/mongo/collection";
import { counters } from "./repository.ts";

const JOB_KIND = "load-retired-buildings";
const LOAD_JOB = { kind: JOB_KIND, key: JOB_KIND, data: {} };
const retiredBuildings = declareCollection<{ _id: string }>("retiredBuildings");

export const loadRetiredIds = async (source: DbOrTx): Promise<string[]> =>
  (await retiredBuildings(source).find({}).toArray()).map(({ _id }) => _id);

export async function scheduleRetiredBuildings(backbone: Backbone): Promise<void> {
  const store = backbone.store("tickets", {
    correlationId: newId(),
    actorId: "system:tickets",
  });
  if (await counters(store.db).findOne({}))
    await store.inTransaction((tx) => tx.reschedule(LOAD_JOB));
}

export const onRetirement = {
  "building.retired": (_, tx) => tx.reschedule(LOAD_JOB),
  "building.restored": (_, tx) => tx.reschedule(LOAD_JOB),
} satisfies HandlersOf<"tickets">;

export const copyRetiredBuildings: JobKind<"tickets", object> = {
  kind: JOB_KIND,
  async run(_, { call }) {
    const { retiredIds } = await call("residency.buildingIds", {});
    if (!retiredIds) throw new Error("The residency service must be upgraded first.");
    return async (tx) => {
      await retiredBuildings(tx).deleteMany({});
      if (retiredIds.length > 0)
        await retiredBuildings(tx).insertMany(retiredIds.map((_id) => ({ _id })));
    };
  },
  ...untilDone,
};
