import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { billingSettings } from "../invoices/repository.ts";
import { toLocalDay } from "../ledger/calendar.ts";
import { postEntry } from "../ledger/postings.ts";
import { pairJob } from "./debits.ts";
import { billAfter, entryOfCost } from "./model.ts";
import { jobBills, saveBill } from "./repository.ts";

/** Books the cost of a job on account when it ends, and corrects it when a dispute is decided. */
export async function followBill(
  tx: Tx<"billing">,
  step: PayloadOf<"job.status_changed">,
): Promise<void> {
  const { jobId, buildingId, version } = step;
  const before = await jobBills(tx).findOne({ _id: jobId });
  const settings = await billingSettings(tx).findOne({ _id: buildingId });
  const today = toLocalDay(tx.now, settings?.house.timeZone ?? "UTC");
  const bill = billAfter(before, step, tx.now, today);
  if (!bill) return;
  await saveBill(tx, bill);
  await postEntry(tx, entryOfCost(bill, before?.amount ?? 0));
  // It may have been paid in advance.
  if (bill.status === "open")
    await tx.schedule(pairJob(buildingId, `${jobId}/${version}`));
}
