/**
 * Finds manually written invoices that may already charge what a fee correction is about to charge. Billing can't tell
 * whether they do, so it only shows them to the manager.
 */
import type { Db } from "mongodb";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { intersect } from "./calendar.ts";
import type { Correction } from "./corrections.ts";
import { findChargedHolders } from "./identity.ts";

/**
 * Loads the manually written invoices that may overlap with the corrections.
 * @returns a function that lists, for one correction, the manual invoices of the payers who would owe more after it
 */
export async function loadManualInvoices(
  db: Db,
  buildingId: string,
  corrections: readonly Correction[],
): Promise<(correction: Correction) => InvoiceDoc[]> {
  const getEarliestTime = ({ invoice: { period, issuedAt } }: Correction): number =>
    Math.min(Date.parse(period.from), issuedAt?.getTime() ?? Number.POSITIVE_INFINITY);
  if (corrections.length === 0) return () => [];
  const manualInvoices = await invoices(db)
    .find({
      buildingId,
      issuedAt: { $gte: new Date(Math.min(...corrections.map(getEarliestTime))) },
      kind: "invoice",
      status: { $ne: "void" },
      source: { $exists: false },
      runId: { $exists: false },
    })
    .toArray();
  return (correction) => {
    const { invoice, recharges } = correction;
    const chargedAmount = invoice.total - (invoice.credited ?? 0);
    const raisedCharges = recharges.filter(
      ({ holder, amount }) =>
        amount > chargedAmount || findChargedHolders(invoice, [holder]).length === 0,
    );
    return manualInvoices.filter(
      (manualInvoice) =>
        Number(manualInvoice.issuedAt) >= getEarliestTime(correction) &&
        raisedCharges.some(
          ({ holder, days }) =>
            intersect(manualInvoice.period ?? days, days) &&
            findChargedHolders(manualInvoice, [holder])[0],
        ),
    );
  };
}
