/**
 * Corrects `reporterLeft` in the unfinished tickets of releases up to 1.9.0, which never took the flag back, and did
 * not set it for common areas. A job does the work, because it must ask the residency service.
 */

import { type JobKind, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import type { DomainMigration } from "#shared/domain/parts";
import { getUnfinishedIndexName, UNFINISHED_STATUSES } from "../desk/indexes.ts";
import { loadHomeIds, saveReporterLeft } from "../reporter-home.ts";
import { tickets } from "../repository.ts";

const JOB_KIND = "check-earlier-move-outs";
const BATCH_SIZE = 100;
const UNCHECKED_FILTER = {
  status: { $in: UNFINISHED_STATUSES },
  reporterId: { $ne: null },
  residencyCheckedAt: { $exists: false },
};
const hint = getUnfinishedIndexName("created");
const CHECK_JOB = { kind: JOB_KIND, key: JOB_KIND, data: {} };

export const scheduleMoveOutCheck: DomainMigration<"tickets"> = async (db, _, store) => {
  if (await tickets(db).findOne(UNCHECKED_FILTER, { hint }))
    await store.inTransaction((tx) => tx.schedule(CHECK_JOB));
};

export const checkEarlierMoveOuts: JobKind<"tickets", object> = {
  kind: JOB_KIND,
  async run(_, { store, call }) {
    const batch = await tickets(store.db)
      .find(UNCHECKED_FILTER, { hint, limit: BATCH_SIZE })
      .toArray();
    const checks: { _id: string; homeIds: string[]; isFormerResident: boolean }[] = [];
    for (const { _id, reporterId, buildingId } of batch) {
      const homeIds = await loadHomeIds(call, { reporterId, buildingId });
      // Staff report problems without ever having lived in the building.
      const userIds = reporterId ? [reporterId] : [];
      const isFormerResident =
        homeIds.length === 0 &&
        (await call("residency.everResident", { buildingId, userIds })).userIds.length >
          0;
      checks.push({ _id, homeIds, isFormerResident });
    }
    return async (tx) => {
      for (const { _id, homeIds, isFormerResident } of checks) {
        const ticket = await tickets(tx).findOne({ _id, ...UNCHECKED_FILTER });
        if (!ticket) continue;
        // The unit in which a former resident lived is unknown here, so the building's id stands for it.
        const leftUnitId = isFormerResident ? ticket.buildingId : undefined;
        await saveReporterLeft(tx, ticket, homeIds, leftUnitId);
      }
      if (batch.length === BATCH_SIZE) await tx.schedule({ ...CHECK_JOB, key: newId() });
    };
  },
  ...untilDone,
};
