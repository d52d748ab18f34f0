import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { toLocalDay } from "../../books/ledger/calendar.ts";
import { postEntry } from "../../books/ledger/postings.ts";
import { loadSettings } from "../../documents/invoices/repository.ts";
import { buildMatchBillsJob } from "./debits.ts";
import { applyJobEventToBill, buildCostEntry, buildDiscountEntry } from "./model.ts";
import { jobBills, saveBill } from "./repository.ts";
import { publishOverpayment } from "./settle.ts";

/**
 * Updates the bill of a job that the building pays later by bank transfer. The cost is booked when the job ends, and
 * corrected when a dispute about the job is decided.
 */
export async function updateJobBill(
  tx: Tx<"billing">,
  jobEvent: PayloadOf<"job.status_changed">,
): Promise<void> {
  const { jobId, buildingId, version } = jobEvent;
  const before = await jobBills(tx).findOne({ _id: jobId });
  const settings = await loadSettings(tx, buildingId);
  const today = toLocalDay(tx.now, settings?.house.timeZone ?? "UTC");
  const bill = applyJobEventToBill(before, jobEvent, tx.now, today);
  if (!bill) return;
  await saveBill(tx, bill);
  await postEntry(tx, buildCostEntry(bill, before?.amount ?? 0));
  if (before?.debits) await postEntry(tx, buildDiscountEntry(before, bill));
  if (before && (bill.overpaid ?? 0) > (before.overpaid ?? 0))
    publishOverpayment(tx, bill, before.amount - bill.amount);
  // The building may have paid in advance, so a background job searches the existing bank debits for the payment.
  if (bill.status === "open" || bill.status === "void")
    await tx.schedule(
      buildMatchBillsJob(buildingId, `${jobId}/${version}/${bill.amount}`),
    );
}
