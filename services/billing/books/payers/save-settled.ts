/** Saves invoices after a payment or a credit note, and cancels pending card payments whose amount is now wrong. */
import type { Tx } from "#backbone";
import { toSubjectKey } from "../../documents/card-payments/model.ts";
import { payments } from "../../documents/card-payments/repository.ts";
import { markWithdrawn } from "../../documents/card-payments/withdraw.ts";
import { computeOutstanding, type InvoiceDoc } from "../../documents/invoices/model.ts";
import { scheduleReminders } from "../../documents/invoices/reminder-timer.ts";
import { invoices } from "../../documents/invoices/repository.ts";

export async function saveSettledInvoices(
  tx: Tx<"billing">,
  ...changedInvoices: readonly InvoiceDoc[]
): Promise<void> {
  if (changedInvoices.length === 0) return;
  await invoices(tx).bulkWrite(
    changedInvoices.map(({ _id, ...fields }) => ({
      updateOne: { filter: { _id }, update: { $set: fields } },
    })),
  );
  await cancelOutdatedPayments(tx, changedInvoices);
  // An invoice whose payment was reversed can become overdue here, without the job that normally schedules its
  // reminders. So they are scheduled now.
  const overdueInvoices = changedInvoices.filter(({ status }) => status === "overdue");
  for (const id of new Set(overdueInvoices.map(({ buildingId }) => buildingId)))
    await scheduleReminders(tx, id);
}

/**
 * Cancels pending card payments that differ from their invoice's outstanding amount, so that nothing is paid twice. The
 * payer can then start a new payment for the rest.
 */
async function cancelOutdatedPayments(
  tx: Tx<"billing">,
  invoices: readonly InvoiceDoc[],
): Promise<void> {
  const outstandingByKey = new Map(
    invoices.map((invoice) => [
      toSubjectKey({ type: "invoice", id: invoice._id }),
      computeOutstanding(invoice),
    ]),
  );
  const pendingPayments = await payments(tx)
    .find({ holds: { $in: [...outstandingByKey.keys()] } })
    .toArray();
  for (const payment of pendingPayments)
    if (outstandingByKey.get(payment.holds ?? "") !== payment.amount)
      await markWithdrawn(tx, payment);
}
