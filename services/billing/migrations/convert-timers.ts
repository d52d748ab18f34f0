/** A migration for the waiting reminder timers that were scheduled before release 1.0.0. */
import { JOBS, type JobDoc } from "#backbone/operations";
import { upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import type { DomainMigration } from "#shared/domain/parts";
import { REMINDERS_DUE } from "../documents/invoices/reminder-timer.ts";

const KIND = "invoice-reminders";

/**
 * Replaces a building's reminder timers, of which there was one for each due date, by the building's single timer. That
 * timer finds all overdue invoices itself, so it needs only the earliest time, and an existing one stays as it is.
 */
export const mergeReminderTimers: DomainMigration<"billing"> = (db, logger, store) =>
  upgradeDocuments(
    db
      .collection<JobDoc<{ buildingId: string }>>(JOBS)
      .find({ kind: KIND }, { sort: { dueAt: 1 }, ...WITHOUT_DEADLINE }),
    (timers) =>
      store.inTransaction(async (tx) => {
        for (const { _id, data, dueAt } of timers) {
          const { buildingId } = data;
          await tx.schedule({
            kind: REMINDERS_DUE,
            key: buildingId,
            data: { buildingId },
            dueAt,
          });
          await tx.unschedule({ kind: KIND, key: _id.slice(KIND.length + 1) });
        }
      }),
    logger,
  );
