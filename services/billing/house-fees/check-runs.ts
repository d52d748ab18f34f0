/** When people move, looks for fees that went to the wrong payer, and tells the managers once of each. */
import {
  type HandlersOf,
  type JobKind,
  type Settle,
  type Tx,
  untilDone,
} from "#backbone";
import { houseFor } from "./charge.ts";
import { correctionsIn } from "./corrections.ts";
import { RUNS, type RunDoc } from "./repository.ts";

const KIND = "check-runs";

interface Data {
  buildingId: string;
}

async function checkSoon(
  { payload: { buildingId } }: { payload: Data },
  tx: Tx<"billing">,
): Promise<void> {
  const run = await tx
    .collection<RunDoc>(RUNS)
    .findOne({ buildingId }, { projection: { _id: 1 } });
  if (run)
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
} satisfies HandlersOf<"billing">;

export const checkRuns: JobKind<"billing", Data> = {
  kind: KIND,
  async run(
    { data: { buildingId } },
    { store: { db }, call, deps },
  ): Promise<Settle<"billing">> {
    const { occupancy } = await houseFor({ db, call, now: deps.clock() }, buildingId);
    const found = await correctionsIn(db, buildingId, occupancy);
    return async (tx) => {
      const runs = tx.collection<RunDoc>(RUNS);
      let isNew = false;
      for (const [_id, some] of Map.groupBy(found, ({ run }) => run._id)) {
        const ids = some.map(({ invoice }) => invoice._id);
        const { modifiedCount } = await runs.updateOne(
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
