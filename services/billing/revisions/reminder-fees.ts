/** Credits a reminder's fee when money from before the reminder is entered, and charges it again if that was a mistake. */
import type { Tx } from "#backbone";
import { publishCorrection } from "../basics/audit.ts";
import { dayIn } from "../basics/days.ts";
import { findOwedSince, type InvoiceDoc } from "../invoices/model.ts";
import { invoiceWords } from "../invoices/pdf/words.ts";
import { findFeeBasis, isReminderFee } from "../invoices/reminder-fee.ts";
import { findSettings, invoices } from "../invoices/repository.ts";
import { issueCredits } from "../issuing/issue-credit.ts";
import { netOf } from "../payers/item.ts";
import { allocations, items } from "../payers/repository.ts";
import { chargeAgain } from "../reminders/charge-fee.ts";
import { listPaidBy } from "./paid-by.ts";

export async function reviseFees(tx: Tx<"billing">, accountId: string): Promise<void> {
  const issued = await invoices(tx)
    .find({ accountId, kind: "invoice", number: { $ne: null } })
    .toArray();
  // A fee that a manager has credited stays so.
  const fees = issued.filter(
    (one) => isReminderFee(one) && (one.status !== "void" || one.isDisproved),
  );
  if (!fees[0]) return;
  const { house } = await findSettings(tx, fees[0].buildingId);
  const issuedOn = (invoice: InvoiceDoc): string =>
    dayIn(findOwedSince(invoice) ?? invoice.createdAt, house.timeZone);
  const accountItems = await items(tx).find({ accountId }).toArray();
  const foundAllocations = await allocations(tx).find({ accountId }).toArray();
  const dated = [
    ...accountItems.map((item) => ({ ...item, id: item._id, amount: netOf(item) })),
    ...issued
      .filter((one) => !isReminderFee(one))
      .map((one) => ({
        id: one._id,
        side: "debt",
        currency: one.currency,
        createdAt: one.createdAt,
        day: issuedOn(one),
        amount: one.total - one.credited,
      })),
  ].sort((a, b) => (a.day + a.id < b.day + b.id ? -1 : 1));

  for (const fee of fees) {
    const { _id, currency, total: amount, isDisproved = false } = fee;
    const feeOf = findFeeBasis(fee);
    if (!fee.feeOf) await invoices(tx).updateOne({ _id }, { $set: { feeOf } });
    const { remindedAt, invoiceIds } = feeOf;
    const day = dayIn(remindedAt, house.timeZone);
    const { debt = [], credit = [] } = Object.groupBy(
      dated.filter(
        (one) => one.currency === currency && one.day <= day && one.amount > 0,
      ),
      ({ side }) => side,
    );
    const paid = listPaidBy(day, debt, credit, foundAllocations);
    const unpaid = debt.filter(({ id }) => invoiceIds.includes(id) && !paid.includes(id));
    const isWrong =
      unpaid.length === 0 && credit.some(({ createdAt }) => createdAt >= remindedAt);
    if (isWrong && !isDisproved) {
      const reason = invoiceWords(fee.language).feeDisproved;
      const [stored = fee] = await invoices(tx).find({ _id }).toArray();
      await issueCredits(tx, [stored], { reason, isMistake: true });
      await invoices(tx).updateOne({ _id }, { $set: { isDisproved: true } });
      publishCorrection(tx, "reminder_fee_credited", fee, { amount, currency, day });
    } else if (isDisproved && unpaid.length > 0) {
      await invoices(tx).updateOne({ _id }, { $unset: { isDisproved: "" } });
      await chargeAgain(tx, fee);
      publishCorrection(tx, "reminder_fee_restored", fee, { amount, currency, day });
    }
  }
}
