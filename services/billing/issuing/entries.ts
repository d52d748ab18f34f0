/** Ledger entries for invoices. Pure. */

import type { InvoiceDoc } from "../invoices/model.ts";
import { type Line, receivable, revenue, tax } from "../ledger/accounts.ts";
import { credit, debit, type Entry } from "../ledger/postings.ts";

/**
 * Issuing an invoice posts a receivable; a credit note reverses it. A provider's sale posts nothing here, because it is
 * not the building's revenue: their earnings are posted when the job is completed.
 */
export function entryOf(invoice: InvoiceDoc): Entry {
  const { _id, kind, account, buildingId, total, taxes, subject, currency, soldBy } =
    invoice;
  const [owed, earned] = kind === "invoice" ? [debit, credit] : [credit, debit];
  const lines: Line[] = soldBy
    ? []
    : [
        owed(receivable(account), total),
        ...taxes.flatMap((one) => [
          earned(revenue(buildingId), one.net),
          earned(tax(buildingId, one.rate), one.tax),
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
