import { findBuilding } from "../directory.ts";
import type { Rules } from "../notifying.ts";

export const onInvoice = {
  "invoice.created": async (event, tx) => {
    const {
      invoiceId,
      kind,
      number,
      payerId,
      buildingId,
      total: amount,
      currency,
      isPaid,
      dueAt,
    } = event.payload;
    if (payerId === null) return [];
    const timeZone = (await findBuilding(tx, buildingId))?.timeZone ?? "UTC";
    const status = kind === "credit_note" ? kind : isPaid ? "paid" : "due";
    return [
      {
        to: [payerId],
        template: "invoice_issued",
        variables: {
          number,
          total: { amount, currency },
          status,
          dueAt,
          timeZone,
          paidFor: event.payload.subject,
        },
        coveredBy: event.payload.isRefund === true && "refund_issued",
        subject: { type: "invoice", id: invoiceId },
      },
    ];
  },
  "invoice.overdue": async (event, tx) => {
    const {
      invoiceId,
      number,
      payerId,
      buildingId,
      rest: amount,
      currency,
      dueAt,
      fee = 0,
    } = event.payload;
    if (payerId === null) return [];
    const timeZone = (await findBuilding(tx, buildingId))?.timeZone ?? "UTC";
    return [
      {
        to: [payerId],
        template: "invoice_overdue",
        variables: {
          number,
          rest: { amount, currency },
          fee: fee > 0 ? { amount: fee, currency } : null,
          dueAt,
          timeZone,
        },
        subject: { type: "invoice", id: invoiceId },
      },
    ];
  },
} satisfies Partial<Rules>;
