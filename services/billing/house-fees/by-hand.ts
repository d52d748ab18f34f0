/** A manager may have invoiced by hand what a correction is about to charge. Only they can tell, so they are shown it. */
import type { Db } from "mongodb";
import type { InvoiceDoc } from "../invoices/model.ts";
import { invoices } from "../invoices/repository.ts";
import { common } from "./calendar.ts";
import type { Correction } from "./corrections.ts";
import { findCharged } from "./identity.ts";

/** @returns a function that lists the invoices to those whom one of the corrections charges more than before */
export async function loadByHand(
  db: Db,
  buildingId: string,
  corrections: readonly Correction[],
): Promise<(correction: Correction) => InvoiceDoc[]> {
  const findStart = ({ invoice: { period, issuedAt } }: Correction): number =>
    Math.min(Date.parse(period.from), issuedAt?.getTime() ?? Number.POSITIVE_INFINITY);
  if (corrections.length === 0) return () => [];
  const found = await invoices(db)
    .find({
      buildingId,
      issuedAt: { $gte: new Date(Math.min(...corrections.map(findStart))) },
      kind: "invoice",
      status: { $ne: "void" },
      source: { $exists: false },
    })
    .toArray();
  return (correction) => {
    const { invoice, recharges } = correction;
    const charged = invoice.total - (invoice.credited ?? 0);
    const raised = recharges.filter(
      ({ holder, amount }) =>
        amount > charged || findCharged(invoice, [holder]).length === 0,
    );
    return found.filter(
      (one) =>
        Number(one.issuedAt) >= findStart(correction) &&
        raised.some(
          ({ holder, days }) =>
            common(one.period ?? days, days) && findCharged(one, [holder])[0],
        ),
    );
  };
}
