/** Marks unpaid invoices overdue once their due day has ended. */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { revise } from "#shared/revise";
import { endOfDayAfter } from "../../documents/basics/days.ts";
import {
  computeOutstanding,
  type InvoiceDoc,
  refreshStatus,
} from "../../documents/invoices/model.ts";
import { scheduleReminders } from "../../documents/invoices/reminder-timer.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";

const KIND = "invoices-due";

interface DueJobData {
  buildingId: string;
}

/**
 * Schedules the job that marks invoices overdue. There is one job per building and due date instead of one per invoice,
 * because hundreds of fee invoices can have the same due date.
 */
export async function scheduleOverdueChecks(
  tx: Tx<"billing">,
  issuedInvoices: readonly InvoiceDoc[],
): Promise<void> {
  const jobs = new Map<string, NewJob<DueJobData>>();
  for (const invoice of issuedInvoices) {
    const { buildingId, dueAt } = invoice;
    if (!dueAt || computeOutstanding(invoice) <= 0) continue;
    const key = `${buildingId}/${dueAt.getTime()}`;
    jobs.set(key, { kind: KIND, key, data: { buildingId }, dueAt });
  }
  if (jobs.size > 0) await tx.schedule(...jobs.values());
}

/**
 * Marks an invoice overdue if its due day has ended. A `dueAt` during the day, such as after a correction of the
 * building's time zone, is first moved to the end of that day. It does not access the database.
 */
function markOverdue(invoice: InvoiceDoc, timeZone: string, now: Date): InvoiceDoc {
  const dueAt = endOfDayAfter(invoice.dueAt ?? now, 0, timeZone);
  if (dueAt <= now) return refreshStatus(invoice, now);
  return revise(invoice, now, { dueAt });
}

export const markOverdueJob: JobKind<"billing", DueJobData> = {
  kind: KIND,
  run:
    async ({ data: { buildingId } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const unpaidFilter = {
        buildingId,
        status: { $in: ["issued" as const, "partly_paid" as const] },
      };
      const expiredInvoices = await invoices(tx)
        .find({ ...unpaidFilter, dueAt: { $lte: tx.now } })
        .toArray();
      if (expiredInvoices.length === 0) return;
      const { timeZone } = (await findSettings(tx, buildingId)).house;
      const updatedInvoices = expiredInvoices.map((invoice) =>
        markOverdue(invoice, timeZone, tx.now),
      );
      await invoices(tx).bulkWrite(
        updatedInvoices.map(({ _id, status, dueAt, version, updatedAt }) => ({
          updateOne: {
            filter: { _id },
            update: { $set: { status, dueAt, version, updatedAt } },
          },
        })),
      );
      await scheduleOverdueChecks(
        tx,
        updatedInvoices.filter(({ status }) => status !== "overdue"),
      );
      await scheduleReminders(tx, buildingId);
    },
  ...untilDone,
};
