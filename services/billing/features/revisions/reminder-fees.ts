/**
 * Cancels a reminder fee with a credit note if it turns out that the payer had paid before the reminder. Charges the
 * fee again if that payment is later reversed.
 */
import type { Tx } from "#backbone";
import { issueCredits } from "../../books/issuing/issue-credit.ts";
import { getNetAmount } from "../../books/payers/item.ts";
import { allocations, items } from "../../books/payers/repository.ts";
import { publishCorrection } from "../../documents/basics/audit.ts";
import { toLocalDay } from "../../documents/basics/days.ts";
import { findOwedSince, type InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import { isReminderFee } from "../../documents/invoices/reminder-fee.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import { chargeAgain } from "../reminders/charge-fee.ts";
import { listPaidDebtIds } from "./paid-by.ts";

export async function reviseFees(tx: Tx<"billing">, accountId: string): Promise<void> {
  const issuedInvoices = await invoices(tx)
    .find({ accountId, kind: "invoice", number: { $ne: null } })
    .toArray();
  // Cancelled fees are checked only if this job has cancelled them (`isDisproved`). A fee that a manager has cancelled
  // stays cancelled.
  const fees = issuedInvoices.filter(
    (invoice) =>
      isReminderFee(invoice) && (invoice.status !== "void" || invoice.isDisproved),
  );
  if (!fees[0]) return;
  const { house } = await findSettings(tx, fees[0].buildingId);
  const getOwedDay = (invoice: InvoiceDoc): string =>
    toLocalDay(findOwedSince(invoice) ?? invoice.createdAt, house.timeZone);
  const accountItems = await items(tx).find({ accountId }).toArray();
  const foundAllocations = await allocations(tx).find({ accountId }).toArray();
  const datedEntries = [
    ...accountItems.map((item) => ({
      ...item,
      id: item._id,
      amount: getNetAmount(item),
    })),
    ...issuedInvoices
      .filter((invoice) => !isReminderFee(invoice))
      .map((invoice) => ({
        id: invoice._id,
        side: "debt",
        currency: invoice.currency,
        createdAt: invoice.createdAt,
        day: getOwedDay(invoice),
        amount: invoice.total - invoice.credited,
      })),
  ].sort((a, b) => (a.day + a.id < b.day + b.id ? -1 : 1));

  for (const fee of fees) {
    const { _id, currency, total: amount, feeOf, isDisproved = false } = fee;
    if (!feeOf) continue;
    if (fee.isUnchecked)
      await invoices(tx).updateOne({ _id }, { $unset: { isUnchecked: "" } });
    const { remindedAt, invoiceIds } = feeOf;
    const day = toLocalDay(remindedAt, house.timeZone);
    const { debt: debts = [], credit: credits = [] } = Object.groupBy(
      datedEntries.filter(
        (entry) => entry.currency === currency && entry.day <= day && entry.amount > 0,
      ),
      ({ side }) => side,
    );
    const paidIds = listPaidDebtIds(day, debts, credits, foundAllocations);
    const unpaidDebts = debts.filter(
      ({ id }) => invoiceIds.includes(id) && !paidIds.includes(id),
    );
    const wasPaidInTime =
      unpaidDebts.length === 0 &&
      credits.some(({ createdAt }) => createdAt >= remindedAt);
    if (wasPaidInTime && !isDisproved) {
      const reason = invoiceWords(fee.language).feeDisproved;
      const [storedFee = fee] = await invoices(tx).find({ _id }).toArray();
      await issueCredits(tx, [storedFee], { reason, isMistake: true });
      await invoices(tx).updateOne({ _id }, { $set: { isDisproved: true } });
      publishCorrection(tx, "reminder_fee_credited", fee, { amount, currency, day });
    } else if (isDisproved && unpaidDebts.length > 0) {
      await invoices(tx).updateOne({ _id }, { $unset: { isDisproved: "" } });
      await chargeAgain(tx, fee);
      publishCorrection(tx, "reminder_fee_restored", fee, { amount, currency, day });
    }
  }
}
