/**
 * Keeps a service's own copy of the list of retired buildings. A job loads the whole list, so the order of events does
 * not matter, and buildings that an earlier release has retired are included. Call `scheduleRetiredBuildings` at
 * the service's start, and reschedule `RETIRED_BUILDINGS_JOB` for each `building.retired` and `building.restored`.
 */
import {
  type Backbone,
  type JobKind,
  type JobTools,
  type Tx,
  untilDone,
} from "#backbone";
import { type DbOrTx, declareCollection } from "#shared/mongo/collection";

const KIND = "load-retired-buildings";
export const RETIRED_BUILDINGS_JOB = { kind: KIND, key: KIND, data: {} };
const retiredBuildings = declareCollection<{ _id: string }>("retiredBuildings");

export const loadRetiredIds = async (source: DbOrTx): Promise<string[]> =>
  (await retiredBuildings(source).find({}).toArray()).map(({ _id }) => _id);

/** @param collection a collection that is empty as long as the service has nothing in any building */
export async function scheduleRetiredBuildings(
  backbone: Backbone,
  service: string,
  collection: (source: DbOrTx) => { findOne(filter: object): Promise<unknown> },
): Promise<void> {
  const store = backbone.store(service, { actorId: `system:${service}` });
  if (await collection(store.db).findOne({}))
    await store.inTransaction((tx) => tx.reschedule(RETIRED_BUILDINGS_JOB));
}

/** @param onLoad runs in the transaction that stores the list */
export const defineRetiredBuildingsJob = <O extends string>(
  onLoad?: (tx: Tx<O>, retiredIds: string[], tools: JobTools<O>) => Promise<void>,
): JobKind<O, object> => ({
  kind: KIND,
  async run(_, tools) {
    const { retiredIds } = await tools.call("residency.buildingIds", {});
    if (!retiredIds) throw new Error("The residency service must be upgraded first.");
    return async (tx) => {
      await retiredBuildings(tx).deleteMany({});
      if (retiredIds.length > 0)
        await retiredBuildings(tx).insertMany(retiredIds.map((_id) => ({ _id })));
      await onLoad?.(tx, retiredIds, tools);
    };
  },
  ...untilDone,
});
