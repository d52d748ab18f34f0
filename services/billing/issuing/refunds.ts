/** A refund in a list of charges is a credit note that corrects no invoice. Its amount is credit of the payer's. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { dayIn } from "../basics/days.ts";
import { type InvoiceDoc, newDraft } from "../invoices/model.ts";
import { type SettingsDoc, sellerOf } from "../invoices/settings.ts";
import { Book } from "../payers/book.ts";
import { closeBook } from "../payers/close.ts";
import { newItem } from "../payers/item.ts";

export const isRefund = ({ kind, corrects }: InvoiceDoc): boolean =>
  kind === "credit_note" && corrects === null;

/** Each item has the id of its credit note, whose entry is in the ledger already. */
export async function creditAccounts(
  tx: Tx<"billing">,
  refunds: readonly InvoiceDoc[],
  timeZone: string,
): Promise<void> {
  if (refunds.length === 0) return;
  const book = new Book(tx.now);
  const day = dayIn(tx.now, timeZone);
  for (const { _id, buildingId, accountId = "", currency, total: amount } of refunds)
    book.add(
      newItem(
        { _id, buildingId, accountId, currency, amount, day, kind: "credit_note" },
        tx.now,
      ),
    );
  await closeBook(tx, book);
}

/** An invoice that takes a refund back. */
export function draftReversal(
  refund: InvoiceDoc,
  settings: SettingsDoc,
  { reason, isMistake }: { reason: string; isMistake?: boolean | undefined },
  now: Date,
): InvoiceDoc {
  const {
    _id,
    buildingId,
    payerId,
    account,
    accountId,
    unitId,
    currency,
    language,
    buyer,
    lines,
  } = refund;
  return newDraft(
    newId(),
    {
      buildingId,
      payerId,
      account,
      currency,
      language,
      buyer,
      lines,
      ...(accountId && { accountId }),
      ...(unitId && { unitId }),
      ...(isMistake && { bookedLike: `credit_note.issued/${_id}` }),
      source: `reversal/${_id}`,
      note: `${refund.number}: ${reason}`,
      paymentDays: settings.paymentDays,
      seller: sellerOf(settings),
    },
    now,
  );
}
