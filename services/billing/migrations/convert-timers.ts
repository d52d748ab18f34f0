/** A migration for the waiting jobs that were scheduled before release 1.0.0. */
import { JOBS, type JobDoc } from "#backbone/operations";
import { upgradeDocuments, WITHOUT_DEADLINE } from "#backbone/support";
import type { DomainMigration } from "#shared/domain/parts";
import { buildOverdueJob } from "../books/issuing/overdue.ts";
import { endOfDayAfter } from "../documents/basics/days.ts";
import { REMINDERS_DUE } from "../documents/invoices/reminder-timer.ts";
import { billingSettings, invoices } from "../documents/invoices/repository.ts";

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

/**
 * Moves the timers of invoices that are due at a time during the day to the end of that day, so that no invoice becomes
 * overdue on its due day. The invoices don't change.
 */
export const postponeOverdueTimers: DomainMigration<"billing"> = async (db, _, store) => {
  const dueTimes = invoices(db).aggregate<{ _id: string; times: Date[] }>(
    [
      {
        $match: { status: { $in: ["issued", "partly_paid"] }, dueAt: { $type: "date" } },
      },
      { $group: { _id: "$buildingId", times: { $addToSet: "$dueAt" } } },
    ],
    WITHOUT_DEADLINE,
  );
  for await (const { _id, times } of dueTimes) {
    const settings = await billingSettings(db).findOne({ _id });
    for (const time of times) {
      const dueAt = endOfDayAfter(time, 0, settings?.house.timeZone ?? "UTC");
      if (dueAt > time)
        await store.inTransaction((tx) =>
          tx.reschedule({ ...buildOverdueJob(_id, time), dueAt }),
        );
    }
  }
};
