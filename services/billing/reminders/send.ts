/** Reminds payers of overdue invoices. One timer per building sends what is due, and sets itself for the next reminder. */
import { type JobKind, type Tx, untilDone } from "#backbone";
import { morningAfter } from "../basics/days.ts";
import { holdOf, type PaymentDoc } from "../card-payments/model.ts";
import { PAYMENTS } from "../card-payments/repository.ts";
import { publishOverdue } from "../invoices/facts.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import { feeFor, feeJob } from "../invoices/reminder-fee.ts";
import { REMINDERS_DUE, scheduleReminders } from "../invoices/reminder-timer.ts";
import { findSettings, INVOICES } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { nextReminder, type Reminder } from "./next-reminder.ts";

/** Reminders per transaction. */
const AT_A_TIME = 200;

interface Data {
  buildingId: string;
}
interface Planned extends Reminder {
  id: string;
}

export const remind: JobKind<"billing", Data> = {
  kind: REMINDERS_DUE,
  run:
    async ({ data }) =>
    (tx) =>
      remindDue(tx, data.buildingId),
  ...untilDone,
};

/** The timers of earlier releases, which had one for each due date. */
export const remindAsEarlier: JobKind<"billing", Data> = {
  ...remind,
  kind: "invoice-reminders",
};

async function remindDue(tx: Tx<"billing">, buildingId: string): Promise<void> {
  const settings = await findSettings(tx, buildingId);
  if (settings.reminderDays.length === 0) return;
  const planned = await plannedIn(tx, settings);
  const due = await withoutProcessing(
    tx,
    planned.filter(({ at }) => at <= tx.now),
  );
  if (due.length > 0) {
    await send(tx, settings, due.slice(0, AT_A_TIME));
    return scheduleReminders(tx, buildingId);
  }
  // Those that are due wait for their payment, and are looked at again tomorrow.
  const tomorrow = morningAfter(tx.now, 1, settings.house.timeZone);
  const [next] = planned
    .map(({ at }) => (at > tx.now ? at : tomorrow))
    .sort((a, b) => a.getTime() - b.getTime());
  if (next) await scheduleReminders(tx, buildingId, next);
}

async function plannedIn(
  tx: Tx<"billing">,
  { _id: buildingId, reminderDays, house }: SettingsDoc,
): Promise<Planned[]> {
  const overdue = await tx
    .collection<InvoiceDoc>(INVOICES)
    .find(
      { buildingId, status: "overdue" },
      { projection: { dueAt: 1, reminders: 1, remindedAt: 1, reopenedAt: 1 } },
    )
    .toArray();
  // Time zones are slow, and the invoices of a run have the same dates.
  const alike = Map.groupBy(overdue, ({ dueAt, reminders, remindedAt, reopenedAt }) =>
    JSON.stringify([dueAt, reminders, remindedAt, reopenedAt]),
  );
  return [...alike.values()].flatMap((some) => {
    const next = nextReminder(some[0] as InvoiceDoc, reminderDays, house.timeZone);
    return next ? some.map(({ _id }) => ({ ...next, id: _id })) : [];
  });
}

/** A debit can take days, during which the payer has done all they can. */
export async function withoutProcessing<T extends { id: string }>(
  tx: Tx<"billing">,
  due: readonly T[],
): Promise<T[]> {
  const holdFor = ({ id }: T): string => holdOf({ type: "invoice", id });
  const processing = await tx
    .collection<PaymentDoc>(PAYMENTS)
    .find({ holds: { $in: due.map(holdFor) }, status: "processing" })
    .toArray();
  const held = new Set(processing.map(({ holds }) => holds));
  return due.filter((one) => !held.has(holdFor(one)));
}

async function send(
  tx: Tx<"billing">,
  settings: SettingsDoc,
  due: readonly Planned[],
): Promise<void> {
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const byId = new Map(due.map((one) => [one.id, one]));
  for (const invoice of await invoices
    .find({ _id: { $in: [...byId.keys()] } })
    .toArray()) {
    const { level, isRepeat } = byId.get(invoice._id) as Planned;
    const fee = isRepeat ? 0 : feeFor(settings, invoice, level);
    publishOverdue(tx, invoice, level, fee);
    if (fee > 0) await tx.schedule(feeJob(invoice, level, fee));
  }
  await invoices.bulkWrite(
    due.map(({ id, level }) => ({
      updateOne: {
        filter: { _id: id },
        update: { $set: { reminders: level, remindedAt: tx.now } },
      },
    })),
  );
}
