/**
 * Undoes a fee run (one period's batch of invoices) by discarding its drafts or crediting its invoices. The period can
 * then be charged again.
 */
import type { Filter } from "mongodb";
import type { Tx } from "#backbone";
import { issueCredits } from "../../books/issuing/issue-credit.ts";
import { publishCorrection } from "../../documents/basics/audit.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import { RunBusyError, RunIssuedError } from "./errors.ts";
import {
  discardDrafts,
  isBeingOrWasCancelled,
  type RunDoc,
  saveRun,
} from "./repository.ts";
import { type ChargingContext, writeRun } from "./run.ts";
import { BATCH_SIZE, defineRunJob, newRunJob } from "./run-job.ts";

const KIND = "credit-run";
const CREDITABLE = { status: { $nin: ["draft", "void"] } } satisfies Filter<InvoiceDoc>;

const countCreditable = (tx: Tx<"billing">, { _id: runId }: RunDoc): Promise<number> =>
  invoices(tx).countDocuments({ runId, ...CREDITABLE });

/**
 * Replaces all draft invoices of a fee run (one period's batch of invoices), so that they get the current amounts,
 * names, texts and bank account.
 * @throws RunBusyError, RunIssuedError
 */
export async function redraft(
  tx: Tx<"billing">,
  run: RunDoc,
  chargingContext: ChargingContext,
): Promise<RunDoc> {
  if (run.status === "issuing" || run.status === "crediting")
    throw new RunBusyError(run.status);
  if (run.status === "issued") throw new RunIssuedError();
  await discardDrafts(tx, { runId: run._id });
  const result = await writeRun(tx, chargingContext);
  publishCorrection(tx, "run_redrafted", run, { count: result.addedDrafts.length });
  return result.run;
}

/**
 * Discards all draft invoices of a fee run (one period's batch of invoices). If they are being issued, this stops the
 * issuing.
 * @throws RunIssuedError
 */
export async function discardAll(tx: Tx<"billing">, run: RunDoc): Promise<RunDoc> {
  if (isBeingOrWasCancelled(run)) return run;
  if (run.status === "issued") throw new RunIssuedError();
  const count = await discardDrafts(tx, { runId: run._id });
  publishCorrection(tx, "run_discarded", run, { count });
  const status = (await countCreditable(tx, run)) > 0 ? "issued" : "cancelled";
  return saveRun(tx, { ...run, status });
}

/** Discards the drafts, and schedules the job that credits the invoices. Idempotent. */
export async function beginCrediting(
  tx: Tx<"billing">,
  run: RunDoc,
  creditReason: string,
): Promise<RunDoc> {
  if (isBeingOrWasCancelled(run)) return run;
  await discardDrafts(tx, { runId: run._id });
  publishCorrection(tx, "run_credited", run, { count: await countCreditable(tx, run) });
  const updatedRun = await saveRun(tx, { ...run, status: "crediting", creditReason });
  await tx.schedule(newRunJob(KIND, updatedRun));
  return updatedRun;
}

export const creditRun = defineRunJob({
  kind: KIND,
  activeStatus: "crediting",
  finalStatus: "cancelled",
  async doBatch(tx, { _id: runId, creditReason: reason = "" }) {
    const issuedInvoices = await invoices(tx)
      .find({ runId, ...CREDITABLE }, { limit: BATCH_SIZE })
      .toArray();
    await issueCredits(tx, issuedInvoices, { reason, isMistake: true });
    return issuedInvoices.length === BATCH_SIZE;
  },
});
