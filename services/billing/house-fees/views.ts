/** Charges and corrections as clients see them. Pure. */
import type { InvoiceDoc } from "../invoices/model.ts";
import type { Correction } from "./corrections.ts";
import type { Charge } from "./plan.ts";
import type { Billing } from "./run.ts";

export const viewCharge =
  (names: Billing["names"]) =>
  ({ unitId, unitName, holder: { payerId, name }, days, amount }: Charge) => {
    const shown = name ?? names.get(payerId ?? "") ?? null;
    return { unitId, unitName, payerId, name: shown, ...days, amount };
  };

export const viewCorrection =
  (names: Billing["names"], listByHand: (correction: Correction) => InvoiceDoc[]) =>
  (correction: Correction) => {
    const { invoice, unitName, setOff = 0, question, notes, recharges, run } = correction;
    const { _id: invoiceId, number, unitId, payerId, buyer, period, total } = invoice;
    return {
      runId: run._id,
      invoiceId,
      number,
      charged: { unitId, unitName, payerId, name: buyer.name, ...period, amount: total },
      credited: invoice.credited ?? 0,
      ...(setOff > 0 && { setOff }),
      ...question,
      ...(notes?.[0] && { notes }),
      recharges: recharges.map(viewCharge(names)),
      byHand: listByHand(correction).map((one) => ({
        id: one._id,
        number: one.number ?? "",
        name: one.buyer.name,
        text: one.lines[0]?.text ?? "",
        amount: one.total - one.credited,
      })),
    };
  };
