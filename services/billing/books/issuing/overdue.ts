/** Marks unpaid invoices overdue once their due day has ended. */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import {
  computeOutstanding,
  type InvoiceDoc,
  refreshStatus,
} from "../../documents/invoices/model.ts";
import { scheduleReminders } from "../../documents/invoices/reminder-timer.ts";
import { invoices } from "../../documents/invoices/repository.ts";

const KIND = "invoices-due";

interface DueJobData {
  buildingId: string;
}

export const buildOverdueJob = (buildingId: string, dueAt: Date): NewJob<DueJobData> => ({
  kind: KIND,
  key: `${buildingId}/${dueAt.getTime()}`,
  data: { buildingId },
  dueAt,
});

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
    const job = buildOverdueJob(buildingId, dueAt);
    jobs.set(job.key, job);
  }
  if (jobs.size > 0) await tx.schedule(...jobs.values());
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
      await invoices(tx).bulkWrite(
        expiredInvoices.map((invoice) => {
          const { _id, status, version, updatedAt } = refreshStatus(invoice, tx.now);
          const $set = { status, version, updatedAt };
          return { updateOne: { filter: { _id }, update: { $set } } };
        }),
      );
      await scheduleReminders(tx, buildingId);
    },
  ...untilDone,
};
