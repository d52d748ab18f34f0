/** Saves invoices after a payment or credit note, and withdraws card payments that are now outdated. */
import type { Tx } from "#backbone";
import { holdOf } from "../card-payments/model.ts";
import { payments } from "../card-payments/repository.ts";
import { withdraw } from "../card-payments/withdraw.ts";
import { type InvoiceDoc, restOf } from "../invoices/model.ts";
import { scheduleReminders } from "../invoices/reminder-timer.ts";
import { invoices } from "../invoices/repository.ts";

export async function saveSettled(
  tx: Tx<"billing">,
  ...settled: readonly InvoiceDoc[]
): Promise<void> {
  if (settled.length === 0) return;
  await invoices(tx).bulkWrite(
    settled.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields } },
    })),
  );
  await withdrawOutdated(tx, settled);
  // A reopened invoice is overdue without a timer having made it so.
  const overdue = settled.filter(({ status }) => status === "overdue");
  for (const id of new Set(overdue.map(({ buildingId }) => buildingId)))
    await scheduleReminders(tx, id);
}

/**
 * Withdraws card payments that no longer match the outstanding amount, so that nothing is paid twice. The payer starts
 * a new payment for the rest.
 */
async function withdrawOutdated(
  tx: Tx<"billing">,
  invoices: readonly InvoiceDoc[],
): Promise<void> {
  const rests = new Map(
    invoices.map((invoice) => [
      holdOf({ type: "invoice", id: invoice._id }),
      restOf(invoice),
    ]),
  );
  const begun = await payments(tx)
    .find({ holds: { $in: [...rests.keys()] } })
    .toArray();
  for (const payment of begun)
    if (rests.get(payment.holds ?? "") !== payment.amount) await withdraw(tx, payment);
}
