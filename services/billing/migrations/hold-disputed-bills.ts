/**
 * Holds back the disputed bills that releases up to 1.9.0 have left open. A job does the work, because it must ask the
 * marketplace.
 */
import { type JobKind, untilDone } from "#backbone";
import { isAppError } from "#shared/domain/app-error-regenerator";
import type { DomainMigration } from "#shared/domain/parts";
import type { BillDoc } from "../sources/job-bills/model.ts";
import { jobBills } from "../sources/job-bills/repository.ts";

const KIND = "hold-disputed-bills";
const EARLIER_OPEN_BILLS = { status: "open", price: { $exists: false } } as const;

export const scheduleDisputeCheck: DomainMigration<"billing"> = async (db, _, store) => {
  if (await jobBills(db).findOne(EARLIER_OPEN_BILLS))
    await store.inTransaction((tx) => tx.schedule({ kind: KIND, key: KIND, data: {} }));
};

export const holdDisputedBills: JobKind<"billing"> = {
  kind: KIND,
  async run(_job, { store: { db }, call }) {
    const disputedBills: BillDoc[] = [];
    for (const bill of await jobBills(db).find(EARLIER_OPEN_BILLS).toArray()) {
      const job = await call("marketplace.visitOf", { id: bill._id }).catch(
        (error: unknown) =>
          isAppError(error) && error.status === 404 ? null : Promise.reject(error),
      );
      // An open bill's job has ended once, so only a dispute can have opened the job again.
      if (job?.isOpen) disputedBills.push(bill);
    }
    return async (tx) => {
      const $set = { status: "ordered", isDisputed: true, updatedAt: tx.now } as const;
      for (const { _id, version } of disputedBills)
        await jobBills(tx).updateOne({ _id, version }, { $set, $inc: { version: 1 } });
    };
  },
  ...untilDone,
};
