/** Converts charges and corrections to the form that the API returns. This file does not access the database. */
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import type { Correction } from "./corrections.ts";
import type { Charge } from "./plan.ts";
import type { BillingContext } from "./run.ts";

export const viewCharge =
  (names: BillingContext["names"]) =>
  ({ unitId, unitName, holder: { payerId, name }, days, amount }: Charge) => {
    const displayName = name ?? names.get(payerId ?? "") ?? null;
    return { unitId, unitName, payerId, name: displayName, ...days, amount };
  };

export const viewCorrection =
  (
    names: BillingContext["names"],
    listManualInvoices: (correction: Correction) => InvoiceDoc[],
  ) =>
  (correction: Correction) => {
    const { invoice, unitName, removedDays, notes, recharges, run } = correction;
    const { _id: invoiceId, number, unitId, payerId, buyer, period, total } = invoice;
    return {
      runId: run._id,
      invoiceId,
      number,
      charged: { unitId, unitName, payerId, name: buyer.name, ...period, amount: total },
      credited: invoice.credited ?? 0,
      ...(correction.isUnchanged && { isUnchanged: true }),
      ...(removedDays?.[0] && { removedDays }),
      ...(notes?.[0] && { notes }),
      recharges: recharges.map(viewCharge(names)),
      byHand: listManualInvoices(correction).map((manualInvoice) => ({
        id: manualInvoice._id,
        number: manualInvoice.number ?? "",
        name: manualInvoice.buyer.name,
        text: manualInvoice.lines[0]?.text ?? "",
        amount: manualInvoice.total - manualInvoice.credited,
      })),
    };
  };
