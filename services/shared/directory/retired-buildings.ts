/**
 * Keeps a service's own copy of the list of retired buildings. A job loads the whole list, so the order of events does
 * not matter. Reschedule `RETIRED_BUILDINGS_JOB` for each `building.retired` and `building.restored`.
 */
import { type JobKind, type JobTools, type Tx, untilDone } from "#backbone";
import { type DbOrTx, declareCollection } from "#shared/mongo/collection";

const KIND = "load-retired-buildings";
export const RETIRED_BUILDINGS_JOB = { kind: KIND, key: KIND, data: {} };
const retiredBuildings = declareCollection<{ _id: string }>("retiredBuildings");

export const loadRetiredIds = async (source: DbOrTx): Promise<string[]> =>
  (await retiredBuildings(source).find({}).toArray()).map(({ _id }) => _id);

/** @param onLoad runs in the transaction that stores the list */
export const defineRetiredBuildingsJob = <O extends string>(
  onLoad?: (tx: Tx<O>, retiredIds: string[], tools: JobTools<O>) => Promise<void>,
): JobKind<O, object> => ({
  kind: KIND,
  async run(_, tools) {
    const { retiredIds } = await tools.call("residency.buildingIds", {});
    return async (tx) => {
      await retiredBuildings(tx).deleteMany({});
      if (retiredIds.length > 0)
        await retiredBuildings(tx).insertMany(retiredIds.map((_id) => ({ _id })));
      await onLoad?.(tx, retiredIds, tools);
    };
  },
  ...untilDone,
});
