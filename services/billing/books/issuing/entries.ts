/** Ledger entries for invoices. This file does not access the database. */

import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { type Line, receivable, revenue, tax } from "../ledger/accounts.ts";
import { credit, debit, type Entry } from "../ledger/postings.ts";

/**
 * Returns the ledger entry for an invoice or a credit note. An invoice debits the payer's receivable and credits
 * revenue and tax, and a credit note does the opposite. An invoice in a service provider's name gets no postings,
 * because it is not the building's revenue. The provider's earnings are posted when the job is completed.
 */
export function buildInvoiceEntry(invoice: InvoiceDoc): Entry {
  const { _id, kind, account, buildingId, total, taxes, subject, currency, soldBy } =
    invoice;
  const [postReceivable, postIncome] =
    kind === "invoice" ? [debit, credit] : [credit, debit];
  const lines: Line[] = soldBy
    ? []
    : [
        postReceivable(receivable(account), total),
        ...taxes.flatMap((taxSum) => [
          postIncome(revenue(buildingId), taxSum.net),
          postIncome(tax(buildingId, taxSum.rate), taxSum.tax),
        ]),
      ];
  const undoes = invoice.isMistake
    ? `invoice.issued/${invoice.corrects?.id}`
    : invoice.bookedLike;
  return {
    cause: `${kind}.issued/${_id}`,
    lines,
    subject,
    currency,
    buildingId,
    ...(undoes && { undoes }),
  };
}
