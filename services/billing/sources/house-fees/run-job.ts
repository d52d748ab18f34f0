/**
 * Defines the background jobs that issue or credit the invoices of a fee run (one period's invoices), with one
 * transaction for each batch of 50. After a crash, the committed batches remain, and the job resumes with the first
 * unprocessed invoice.
 */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { issuingGroup } from "../../books/issuing/issue.ts";
import { type RunDoc, runs, saveRun } from "./repository.ts";

/**
 * The number of invoices in one transaction. A batch takes about 0.5 s, so other transactions that need the building's
 * invoice counter wait no longer than that.
 */
export const BATCH_SIZE = 50;
/**
 * How long one job keeps processing batches before it schedules a follow-up job for the rest. This is well below the
 * time after which the job's lock expires.
 */
const MAX_JOB_DURATION_MS = 30_000;

export interface RunJobData {
  runId: string;
  buildingId: string;
  /** Counts the follow-up jobs that continue the work on one fee run, starting at 0. It makes each job's key unique. */
  part: number;
}

export const newRunJob = (
  kind: string,
  { _id: runId, buildingId, version }: RunDoc,
  part = 0,
): NewJob<RunJobData> => ({
  kind,
  key: `${runId}/${version}/${part}`,
  data: { runId, buildingId, part },
});

interface RunJobDefinition {
  kind: string;
  /**
   * The status of the fee run (the batch of invoices) while the job works on it, such as `issuing`. The job stops as
   * soon as the status changes.
   */
  activeStatus: RunDoc["status"];
  finalStatus: RunDoc["status"];
  /** Processes the next batch, and returns whether it was full, so that more may be left. */
  doBatch(tx: Tx<"billing">, run: RunDoc): Promise<boolean>;
}

export const defineRunJob = ({
  kind,
  activeStatus,
  finalStatus,
  doBatch,
}: RunJobDefinition): JobKind<"billing", RunJobData> => ({
  kind,
  async run({ data }, { store }): Promise<Settle<"billing">> {
    const findActiveRun = (tx: Tx<"billing">) =>
      runs(tx).findOne({ _id: data.runId, status: activeStatus });
    const processNextBatch = async (tx: Tx<"billing">): Promise<boolean> => {
      const run = await findActiveRun(tx);
      if (!run) return false;
      if (await doBatch(tx, run)) return true;
      // No invoices are left, so the fee run gets its final status. A concurrent transaction that adds invoices writes
      // the same run document, so one of the two is retried and no invoice is missed.
      await saveRun(tx, { ...run, status: finalStatus });
      return false;
    };
    const deadline = performance.now() + MAX_JOB_DURATION_MS;
    while (performance.now() < deadline)
      if (!(await store.inTransaction(processNextBatch, issuingGroup(data.buildingId))))
        return async () => {};
    return async (tx) => {
      const run = await findActiveRun(tx);
      if (run) await tx.schedule(newRunJob(kind, run, data.part + 1));
    };
  },
  ...untilDone,
});
