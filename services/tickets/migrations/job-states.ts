/**
 * Fills in `work.isOpen` for tickets from release 1.1.0 and earlier, which don't store whether their marketplace job is
 * open. A job does the work, because it must ask the marketplace.
 */

import { type JobKind, untilDone } from "#backbone";
import { newId } from "#backbone/basics";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { DomainMigration } from "#shared/domain/parts";
import { tickets } from "../repository.ts";

const JOB_KIND = "check-earlier-jobs";
const BATCH_SIZE = 100;
const UNCHECKED_FILTER = {
  "work.contractorId": { $gt: "" },
  "work.isOpen": { $exists: false },
};
const CHECK_JOB = { kind: JOB_KIND, key: JOB_KIND, data: {} };

export const scheduleJobStateBackfill: DomainMigration<"tickets"> = async (
  db,
  _,
  store,
) => {
  if (await tickets(db).findOne(UNCHECKED_FILTER))
    await store.inTransaction((tx) => tx.schedule(CHECK_JOB));
};

export const backfillJobStates: JobKind<"tickets", object> = {
  kind: JOB_KIND,
  async run(_, { store, call }) {
    const batch = await tickets(store.db)
      .find(UNCHECKED_FILTER)
      .limit(BATCH_SIZE)
      .toArray();
    const isOpenByTicket = new Map<string, boolean>();
    for (const { _id, work } of batch) {
      const { isOpen } = await call("marketplace.visitOf", {
        id: work?.jobId ?? "",
      }).catch((error: unknown) =>
        isAppError(error) && error.status === 404
          ? { isOpen: false }
          : Promise.reject(error),
      );
      isOpenByTicket.set(_id, isOpen);
    }
    return async (tx) => {
      for (const [_id, isOpen] of isOpenByTicket)
        await tickets(tx).updateOne(
          { _id, ...UNCHECKED_FILTER },
          { $set: { "work.isOpen": isOpen } },
        );
      if (batch.length === BATCH_SIZE) await tx.schedule({ ...CHECK_JOB, key: newId() });
    };
  },
  ...untilDone,
};
