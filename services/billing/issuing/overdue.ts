/** Marks unpaid invoices overdue once their due day has ended. */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { revise } from "#shared/revise";
import { endOfDayAfter } from "../basics/days.ts";
import { aged, type InvoiceDoc, restOf } from "../invoices/model.ts";
import { scheduleReminders } from "../invoices/reminder-timer.ts";
import { findSettings, invoices } from "../invoices/repository.ts";

const KIND = "invoices-due";

interface Data {
  buildingId: string;
}

/** Schedules one timer per building and due date, because a run has hundreds of invoices. */
export async function scheduleDue(
  tx: Tx<"billing">,
  issued: readonly InvoiceDoc[],
): Promise<void> {
  const jobs = new Map<string, NewJob<Data>>();
  for (const invoice of issued) {
    const { buildingId, dueAt } = invoice;
    if (!dueAt || restOf(invoice) <= 0) continue;
    const key = `${buildingId}/${dueAt.getTime()}`;
    jobs.set(key, { kind: KIND, key, data: { buildingId }, dueAt });
  }
  if (jobs.size > 0) await tx.schedule(...jobs.values());
}

/** An invoice that an earlier release made due during the day gets the rest of that day. Pure. */
function pastDue(invoice: InvoiceDoc, timeZone: string, now: Date): InvoiceDoc {
  const dueAt = endOfDayAfter(invoice.dueAt ?? now, 0, timeZone);
  if (dueAt <= now) return aged(invoice, now);
  return revise(invoice, now, { dueAt });
}

export const dueInvoices: JobKind<"billing", Data> = {
  kind: KIND,
  run:
    async ({ data: { buildingId } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const open = {
        buildingId,
        status: { $in: ["issued" as const, "partly_paid" as const] },
      };
      const due = await invoices(tx)
        .find({ ...open, dueAt: { $lte: tx.now } })
        .toArray();
      if (due.length === 0) return;
      const { timeZone } = (await findSettings(tx, buildingId)).house;
      const after = due.map((invoice) => pastDue(invoice, timeZone, tx.now));
      await invoices(tx).bulkWrite(
        after.map(({ _id, status, dueAt, version, updatedAt }) => ({
          updateOne: {
            filter: { _id },
            update: { $set: { status, dueAt, version, updatedAt } },
          },
        })),
      );
      await scheduleDue(
        tx,
        after.filter(({ status }) => status !== "overdue"),
      );
      await scheduleReminders(tx, buildingId);
    },
  ...untilDone,
};
