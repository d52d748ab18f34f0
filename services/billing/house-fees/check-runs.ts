/** When people or units change, corrects the names of accounts, and tells the managers once of each fee that is wrong. */
import {
  type HandlersOf,
  type JobKind,
  type Settle,
  type Tx,
  untilDone,
} from "#backbone";
import { knownSettings } from "../invoices/load-settings.ts";
import { ACCOUNTS } from "../payers/repository.ts";
import { correctionsIn } from "./corrections.ts";
import { renameAccounts } from "./rename-accounts.ts";
import { RUNS, runs } from "./repository.ts";
import { occupancyOf } from "./units.ts";

const KIND = "check-runs";

interface Data {
  buildingId: string;
}

export async function checkSoon(
  { payload: { buildingId } }: { payload: Data },
  tx: Tx<"billing">,
): Promise<void> {
  const has = (name: string, filter: object) =>
    tx.collection(name).findOne({ buildingId, ...filter }, { projection: { _id: 1 } });
  if ((await has(RUNS, {})) ?? (await has(ACCOUNTS, { names: { $gt: "" } })))
    await tx.reschedule({
      kind: KIND,
      key: buildingId,
      data: { buildingId },
      dueAt: tx.now,
    });
}

export const onOccupancy = {
  "resident.unverified": checkSoon,
  "residency.updated": checkSoon,
  "contact_list.updated": checkSoon,
  "unit.updated": checkSoon,
  "unit.retired": checkSoon,
  "unit.restored": checkSoon,
} satisfies HandlersOf<"billing">;

export const checkRuns: JobKind<"billing", Data> = {
  kind: KIND,
  async run(
    { data: { buildingId } },
    { store: { db }, call, deps },
  ): Promise<Settle<"billing">> {
    const { house } = await knownSettings({ db, call, now: deps.clock() }, buildingId);
    const occupancy = await occupancyOf(call, db, buildingId, house.timeZone);
    const { found } = await correctionsIn(db, { id: buildingId }, occupancy);
    return async (tx) => {
      await renameAccounts(tx, occupancy);
      let isNew = false;
      for (const [_id, some] of Map.groupBy(found, ({ run }) => run._id)) {
        const ids = some.map(({ invoice }) => invoice._id);
        const { modifiedCount } = await runs(tx).updateOne(
          { _id },
          { $addToSet: { told: { $each: ids } } },
        );
        isNew ||= modifiedCount > 0;
      }
      if (isNew)
        tx.publish(
          "charge_run.outdated",
          { buildingId, invoices: found.length },
          { aggregateId: buildingId },
        );
    };
  },
  ...untilDone,
};
