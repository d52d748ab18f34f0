/** Issues the draft invoices of a fee run (one period's batch of invoices) in the background. */
import type { Tx } from "#backbone";
import { issueAll } from "../../books/issuing/issue.ts";
import { findSettings, invoices } from "../../documents/invoices/repository.ts";
import { compareRun } from "./compare-run.ts";
import { RunOutdatedError } from "./errors.ts";
import { clipToPlanTerm, type PlanDoc, parsePeriod } from "./plan.ts";
import { loadActiveInvoices, plans, type RunDoc, saveRun } from "./repository.ts";
import { BATCH_SIZE, defineRunJob, newRunJob, type RunJobData } from "./run-job.ts";
import type { Occupancy } from "./units.ts";

const KIND = "issue-run";

/**
 * Checks that the draft invoices of a fee run (one period's batch of invoices) still match what the fee plan charges
 * now. Does nothing unless the run's status is `draft`.
 * @param draftId the only draft to check. By default, all drafts of the run are checked.
 * @throws RunOutdatedError if a draft is outdated, and the errors of `computeCharges`
 */
export async function checkDrafts(
  tx: Tx<"billing">,
  run: RunDoc,
  { listUnits }: Occupancy,
  draftId?: string,
): Promise<void> {
  const { planId, period, status } = run;
  if (status !== "draft") return;
  const plan = (await plans(tx).findOne({ _id: planId })) as PlanDoc;
  const activeInvoices = await loadActiveInvoices(invoices(tx), run);
  const outdatedDrafts = clipToPlanTerm(plan, parsePeriod(plan, period))
    ? compareRun({ plan, period, units: listUnits(plan.payer) }, activeInvoices, [])
        .outdatedDrafts
    : activeInvoices.filter(({ number }) => number === null);
  if (outdatedDrafts.some(({ _id }) => _id === (draftId ?? _id)))
    throw new RunOutdatedError(outdatedDrafts.length);
}

/**
 * Schedules the background job that issues the draft invoices of a fee run. Does nothing unless the run's status is
 * `draft`, so it can be called twice.
 */
export async function beginIssuing(tx: Tx<"billing">, run: RunDoc): Promise<RunDoc> {
  if (run.status !== "draft") return run;
  const updatedRun = await saveRun(tx, { ...run, status: "issuing" });
  await tx.schedule(newRunJob(KIND, updatedRun));
  return updatedRun;
}

/**
 * Issues the next batch of a run's drafts.
 * @returns whether more drafts may be left
 */
export async function issueBatch(
  tx: Tx<"billing">,
  { runId, buildingId }: Omit<RunJobData, "part">,
): Promise<boolean> {
  const drafts = await invoices(tx)
    .find({ runId, status: "draft" }, { sort: { _id: 1 }, limit: BATCH_SIZE })
    .toArray();
  if (drafts.length === 0) return false;
  const settings = await findSettings(tx, buildingId);
  for (const [kind, draftsOfKind] of Map.groupBy(drafts, (draft) => draft.kind))
    await issueAll(tx, { settings, kind, drafts: draftsOfKind });
  return drafts.length === BATCH_SIZE;
}

export const issueRun = defineRunJob({
  kind: KIND,
  activeStatus: "issuing",
  finalStatus: "issued",
  doBatch: (tx, { _id: runId, buildingId }) => issueBatch(tx, { runId, buildingId }),
});
