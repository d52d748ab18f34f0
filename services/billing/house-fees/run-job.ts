/**
 * Works through the invoices of a run in batches, one transaction each. After a crash, committed batches keep their
 * numbers, and the job resumes with the first remaining invoice.
 */
import { type JobKind, type NewJob, type Settle, type Tx, untilDone } from "#backbone";
import { issuingGroup } from "../issuing/issue.ts";
import { type RunDoc, runs, saveRun } from "./repository.ts";

/** A batch takes about 0.5 s, which bounds the wait of others who need the building's invoice counter. */
export const BATCH = 50;
/** The time budget of one job, well below its lease. A follow-up job does the rest. */
const MOST_MS = 30_000;

export interface RunJobData {
  runId: string;
  buildingId: string;
  /** The job's sequence number within the run, which makes its key unique. */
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

interface Work {
  kind: string;
  /** The run's status during the work, which stops as soon as it has another. */
  during: RunDoc["status"];
  after: RunDoc["status"];
  /** @returns whether there was anything to do */
  doBatch(tx: Tx<"billing">, run: RunDoc): Promise<boolean>;
}

export const defineRunJob = ({
  kind,
  during,
  after,
  doBatch,
}: Work): JobKind<"billing", RunJobData> => ({
  kind,
  async run({ data }, { store }): Promise<Settle<"billing">> {
    const findRunning = (tx: Tx<"billing">) =>
      runs(tx).findOne({ _id: data.runId, status: during });
    const advance = async (tx: Tx<"billing">): Promise<boolean> => {
      const run = await findRunning(tx);
      if (!run) return false;
      if (await doBatch(tx, run)) return true;
      // Whoever adds invoices meanwhile writes the run too, so one of the two runs again.
      await saveRun(tx, { ...run, status: after });
      return false;
    };
    const until = performance.now() + MOST_MS;
    while (performance.now() < until)
      if (!(await store.inTransaction(advance, issuingGroup(data.buildingId))))
        return async () => {};
    return async (tx) => {
      const run = await findRunning(tx);
      if (run) await tx.schedule(newRunJob(kind, run, data.part + 1));
    };
  },
  ...untilDone,
});
