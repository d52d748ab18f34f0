/**
 * A migration for reminder fees that name their one overdue invoice only in `source`, and for the waiting jobs that
 * charge such fees. These fees were never compared with late payments, so they are marked for that check.
 */
import { JOBS } from "#backbone/operations";
import { type Migration, upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import { FEE_KIND, REMINDER_FEE_FILTER } from "../documents/invoices/reminder-fee.ts";
import { invoices } from "../documents/invoices/repository.ts";

const INCOMPLETE = { feeOf: { $exists: false } };

export const completeReminderFees: Migration = async (db, logger) => {
  await db
    .collection(JOBS)
    .updateMany({ kind: FEE_KIND, "data.invoiceIds": { $exists: false } }, [
      { $set: { "data.invoiceIds": ["$data.invoiceId"] } },
    ]);
  await upgradeDocuments(
    invoices(db).find({ ...REMINDER_FEE_FILTER, ...INCOMPLETE }, WITHOUT_DEADLINE),
    (fees) =>
      invoices(db).bulkWrite(
        fees.map(({ _id, source = "", createdAt }) => {
          const feeOf = {
            invoiceIds: source.split("/").slice(1, 2),
            remindedAt: createdAt,
          };
          const $set = { feeOf, isUnchecked: true as const };
          return { updateOne: { filter: { _id, ...INCOMPLETE }, update: { $set } } };
        }),
      ),
    logger,
  );
};
