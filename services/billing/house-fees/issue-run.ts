/** Issues the drafts of a run in the background. */
import type { Tx } from "#backbone";
import { findSettings, invoices } from "../invoices/repository.ts";
import { issueAll } from "../issuing/issue.ts";
import { compareRun } from "./compare-run.ts";
import { RunOutdatedError } from "./errors.ts";
import { type PlanDoc, parsePeriod, windowOf } from "./plan.ts";
import { plans, type RunDoc, saveRun, standingIn } from "./repository.ts";
import { BATCH, defineRunJob, newRunJob, type RunJobData } from "./run-job.ts";
import type { Occupancy } from "./units.ts";

const KIND = "issue-run";

/**
 * @param draftId default: all of the run
 * @throws RunOutdatedError unless the drafts are what a preview shows, and whatever `chargesOf` throws
 */
export async function checkDrafts(
  tx: Tx<"billing">,
  run: RunDoc,
  { unitsFor }: Occupancy,
  draftId?: string,
): Promise<void> {
  const { planId, period, status } = run;
  if (status !== "draft") return;
  const plan = (await plans(tx).findOne({ _id: planId })) as PlanDoc;
  const standing = await standingIn(invoices(tx), run);
  const outdated = windowOf(plan, parsePeriod(plan, period))
    ? compareRun({ plan, period, units: unitsFor(plan.payer) }, standing, []).outdated
    : standing.filter(({ number }) => number === null);
  if (outdated.some(({ _id }) => _id === (draftId ?? _id)))
    throw new RunOutdatedError(outdated.length);
}

/** Schedules the job that issues the run. Idempotent. */
export async function beginIssuing(tx: Tx<"billing">, run: RunDoc): Promise<RunDoc> {
  if (run.status !== "draft") return run;
  const after = await saveRun(tx, { ...run, status: "issuing" });
  await tx.schedule(newRunJob(KIND, after));
  return after;
}

/** @returns whether there was anything to issue */
export async function issueBatch(
  tx: Tx<"billing">,
  { runId, buildingId }: Omit<RunJobData, "part">,
): Promise<boolean> {
  const drafts = await invoices(tx)
    .find({ runId, status: "draft" }, { sort: { _id: 1 }, limit: BATCH })
    .toArray();
  if (drafts.length === 0) return false;
  const settings = await findSettings(tx, buildingId);
  for (const [kind, some] of Map.groupBy(drafts, (draft) => draft.kind))
    await issueAll(tx, { settings, kind, drafts: some });
  return true;
}

export const issueRun = defineRunJob({
  kind: KIND,
  during: "issuing",
  after: "issued",
  doBatch: (tx, { _id: runId, buildingId }) => issueBatch(tx, { runId, buildingId }),
});
