/** Marks unpaid invoices overdue on their due date, and schedules reminders if the building uses them. */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { aged, type InvoiceDoc, restOf } from "./model.ts";
import { scheduleReminders } from "./reminders.ts";
import { INVOICES } from "./repository.ts";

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

export const dueInvoices: JobKind<"billing", Data> = {
  kind: KIND,
  run:
    async ({ data: { buildingId } }): Promise<Settle<"billing">> =>
    async (tx) => {
      const invoices = tx.collection<InvoiceDoc>(INVOICES);
      const open = {
        buildingId,
        status: { $in: ["issued" as const, "partly_paid" as const] },
      };
      const due = await invoices.find({ ...open, dueAt: { $lte: tx.now } }).toArray();
      const changes = due.map((invoice) => {
        const { status, version, updatedAt } = aged(invoice, tx.now);
        return {
          updateOne: {
            filter: { _id: invoice._id },
            update: { $set: { status, version, updatedAt } },
          },
        };
      });
      if (changes.length === 0) return;
      await invoices.bulkWrite(changes);
      await scheduleReminders(
        tx,
        buildingId,
        due.flatMap(({ dueAt }) => dueAt ?? []),
      );
    },
  ...untilDone,
};
