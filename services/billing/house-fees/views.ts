/** Charges and corrections as clients see them. Pure. */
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
  (names: Billing["names"]) =>
  ({ invoice, unitName, recharges, run }: Correction) => {
    const { _id: invoiceId, number, unitId, payerId, buyer, period, total } = invoice;
    return {
      runId: run._id,
      invoiceId,
      number,
      charged: { unitId, unitName, payerId, name: buyer.name, ...period, amount: total },
      credited: invoice.credited ?? 0,
      recharges: recharges.map(viewCharge(names)),
    };
  };
