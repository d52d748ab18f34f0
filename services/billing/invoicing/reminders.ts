/** Reminds payers of overdue invoices on the building's `reminderDays`, if it has any. */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { DAY_MS, later } from "#backbone/basics";
import { publishOverdue } from "./facts.ts";
import type { InvoiceDoc } from "./model.ts";
import { feeFor, feeJob } from "./reminder-fee.ts";
import { INVOICES, SETTINGS } from "./repository.ts";
import type { SettingsDoc } from "./settings.ts";

const KIND = "invoice-reminders";

interface Data {
  buildingId: string;
  /** The invoices' due date. All invoices with that date share a timer. */
  dueAt: Date;
  /** The number of reminders already sent. */
  level: number;
}

/** The job for the next reminder, or undefined after the last. Pure. */
function reminderJob(
  { reminderDays }: SettingsDoc,
  data: Data,
): NewJob<Data> | undefined {
  const days = reminderDays[data.level];
  if (days === undefined) return undefined;
  const { buildingId, dueAt, level } = data;
  const key = `${buildingId}/${dueAt.getTime()}/${level}`;
  return { kind: KIND, key, data, dueAt: later(dueAt, days * DAY_MS) };
}

export async function scheduleReminders(
  tx: Tx<"billing">,
  buildingId: string,
  due: readonly Date[],
): Promise<void> {
  const settings = await tx
    .collection<SettingsDoc>(SETTINGS)
    .findOne({ _id: buildingId });
  if (!settings) return;
  const days = new Map(due.map((dueAt) => [dueAt.getTime(), dueAt]));
  await tx.schedule(
    ...[...days.values()].flatMap(
      (dueAt) => reminderJob(settings, { buildingId, dueAt, level: 0 }) ?? [],
    ),
  );
}

export const remind: JobKind<"billing", Data> = {
  kind: KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    async (tx) => {
      const { buildingId, dueAt, level } = data;
      const settings = await tx
        .collection<SettingsDoc>(SETTINGS)
        .findOne({ _id: buildingId });
      // This reminder was disabled in the meantime.
      if (settings?.reminderDays[level] === undefined) return;
      const late = { buildingId, dueAt, status: "overdue" as const, reminders: level };
      const invoices = tx.collection<InvoiceDoc>(INVOICES);
      for (const invoice of await invoices.find(late).toArray()) {
        const fee = feeFor(settings, invoice, level + 1);
        publishOverdue(tx, invoice, level + 1, fee);
        if (fee > 0) await tx.schedule(feeJob(invoice, level + 1, fee));
      }
      await invoices.updateMany(late, { $set: { reminders: level + 1 } });
      const next = reminderJob(settings, { ...data, level: level + 1 });
      if (next) await tx.schedule(next);
    },
  ...untilDone,
};
