/**
 * Handles refunds, which are negative amounts in an imported list of charges. A refund is a credit note that corrects
 * no invoice, and its amount becomes credit on the payer's account.
 */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { toLocalDay } from "../../documents/basics/days.ts";
import { type InvoiceDoc, newDraft } from "../../documents/invoices/model.ts";
import { type SettingsDoc, toSeller } from "../../documents/invoices/settings.ts";
import { AccountBook } from "../payers/book.ts";
import { commitAccountBook } from "../payers/commit-book.ts";
import { newItem } from "../payers/item.ts";

export const isRefund = ({ kind, corrects }: InvoiceDoc): boolean =>
  kind === "credit_note" && corrects === null;

/**
 * Adds each refund to its payer's account as a credit item with the id of the credit note. It posts nothing to the
 * ledger, because the credit note's entry is already there.
 */
export async function creditAccounts(
  tx: Tx<"billing">,
  refunds: readonly InvoiceDoc[],
  timeZone: string,
): Promise<void> {
  if (refunds.length === 0) return;
  const accountBook = new AccountBook(tx.now);
  const day = toLocalDay(tx.now, timeZone);
  for (const { _id, buildingId, accountId = "", currency, total: amount } of refunds)
    accountBook.add(
      newItem(
        { _id, buildingId, accountId, currency, amount, day, kind: "credit_note" },
        tx.now,
      ),
    );
  await commitAccountBook(tx, accountBook);
}

/** Drafts an invoice that reverses a refund. */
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
      seller: toSeller(settings),
    },
    now,
  );
}
