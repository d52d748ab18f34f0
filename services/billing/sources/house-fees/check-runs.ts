/**
 * A job that runs when a building's people or units change. It updates the names of payer accounts, and notifies the
 * managers once of each fee invoice that has become wrong.
 */
import {
  type BatchHandler,
  type HandlersOf,
  type JobKind,
  type Settle,
  type Tx,
  untilDone,
} from "#backbone";
import { SHORT_LINGER } from "#shared/flow/lingering";
import { ACCOUNTS } from "../../books/payers/repository.ts";
import { loadOrCreateSettings } from "../../documents/invoices/load-settings.ts";
import { findCorrections } from "./corrections.ts";
import { feeChecks, findChangedScopes } from "./last-check.ts";
import { renameAccounts } from "./rename-accounts.ts";
import { RUNS, runs } from "./repository.ts";
import { loadOccupancy } from "./units.ts";

const KIND = "check-runs";

interface CheckJobData {
  buildingId: string;
}

export async function scheduleFeeCheck(
  { payload: { buildingId } }: { payload: CheckJobData },
  tx: Tx<"billing">,
): Promise<void> {
  const findAny = (collectionName: string, filter: object) =>
    tx
      .collection(collectionName)
      .findOne({ buildingId, ...filter }, { projection: { _id: 1 } });
  if ((await findAny(RUNS, {})) ?? (await findAny(ACCOUNTS, { names: { $gt: "" } })))
    await tx.reschedule({
      kind: KIND,
      key: buildingId,
      data: { buildingId },
      dueAt: tx.now,
    });
}

type OccupancyEvent =
  | "resident.unverified"
  | "residency.updated"
  | "contact_list.updated"
  | `unit.${"updated" | "retired" | "restored"}`;

/**
 * A check reads the whole building, and a retirement or an import publishes an event for each person. So a batch of
 * events asks for only one check of each building.
 */
const scheduleFeeChecks: BatchHandler<OccupancyEvent, "billing"> = {
  ...SHORT_LINGER,
  async handleAll(batch) {
    const lastByBuilding = new Map(
      batch.map((arrival) => [arrival.event.payload.buildingId, arrival]),
    );
    for (const { event, tx } of lastByBuilding.values())
      await scheduleFeeCheck(event, tx);
  },
};

export const onOccupancy = {
  "resident.unverified": scheduleFeeChecks,
  "residency.updated": scheduleFeeChecks,
  "contact_list.updated": scheduleFeeChecks,
  "unit.updated": scheduleFeeChecks,
  "unit.retired": scheduleFeeChecks,
  "unit.restored": scheduleFeeChecks,
} satisfies HandlersOf<"billing">;

export const checkRuns: JobKind<"billing", CheckJobData> = {
  kind: KIND,
  async run(
    { data: { buildingId } },
    { store: { db }, call, deps },
  ): Promise<Settle<"billing">> {
    const { house } = await loadOrCreateSettings(
      { db, call, now: deps.clock() },
      buildingId,
    );
    const occupancy = await loadOccupancy(call, db, buildingId, house.timeZone);
    const { scopes, digests } = await findChangedScopes(db, buildingId, occupancy);
    const { corrections } = await findCorrections(db, scopes, occupancy);
    return async (tx) => {
      await renameAccounts(tx, occupancy);
      if (scopes.length === 0) return;
      const wrongUnitIds = [...new Set(corrections.map(({ invoice }) => invoice.unitId))];
      await feeChecks(tx).replaceOne(
        { _id: buildingId },
        { digests, wrongUnitIds },
        { upsert: true },
      );
      let hasNewCorrection = false;
      for (const [_id, runCorrections] of Map.groupBy(
        corrections,
        ({ run }) => run._id,
      )) {
        const ids = runCorrections.map(({ invoice }) => invoice._id);
        const { modifiedCount } = await runs(tx).updateOne(
          { _id },
          { $addToSet: { told: { $each: ids } } },
        );
        hasNewCorrection ||= modifiedCount > 0;
      }
      if (hasNewCorrection)
        tx.publish(
          "charge_run.outdated",
          { buildingId, invoices: corrections.length },
          { aggregateId: buildingId },
        );
    };
  },
  ...untilDone,
};
