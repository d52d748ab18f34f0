/** Publishes invoicing's events. */
import type { Tx } from "#backbone";
import type { InvoiceDoc } from "./model.ts";

export function publishIssued(tx: Tx<"billing">, invoice: InvoiceDoc): void {
  const {
    _id,
    version,
    kind,
    number,
    subject,
    payerId,
    buildingId,
    total,
    currency,
    issuedAt,
    dueAt,
  } = invoice;
  if (number === null || issuedAt === null)
    throw new Error(`The invoice ${_id} was not issued.`);
  tx.publish(
    "invoice.created",
    {
      invoiceId: _id,
      kind,
      number,
      subject,
      payerId,
      buildingId,
      total,
      currency,
      isPaid: invoice.status === "paid",
      ...(invoice.source?.startsWith("refund/") && { isRefund: true }),
      ...(invoice.source?.startsWith("reminder/") && { isReminderFee: true }),
      issuedAt: issuedAt.toISOString(),
      dueAt: dueAt?.toISOString() ?? null,
    },
    { aggregateId: _id, aggregateVersion: version },
  );
}
