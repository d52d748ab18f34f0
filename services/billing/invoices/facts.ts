/** Publishes invoicing's events. */
import type { Tx } from "#backbone";
import { type InvoiceDoc, restOf } from "./model.ts";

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

/** @param level the number of this reminder, starting at 1 */
export function publishOverdue(
  tx: Tx<"billing">,
  invoice: InvoiceDoc,
  level: number,
  fee: number,
): void {
  const { _id, version, number, payerId, buildingId, currency, dueAt } = invoice;
  if (number === null || dueAt === null)
    throw new Error(`The invoice ${_id} is not due.`);
  tx.publish(
    "invoice.overdue",
    {
      invoiceId: _id,
      number,
      payerId,
      buildingId,
      rest: restOf(invoice),
      currency,
      dueAt: dueAt.toISOString(),
      level,
      fee,
    },
    { aggregateId: _id, aggregateVersion: version },
  );
}
