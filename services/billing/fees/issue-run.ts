/**
 * Issues the invoices of a run in batches, one transaction each. After a crash, committed batches keep their numbers,
 * and the job resumes with the first remaining draft.
 */
import { type JobKind, type JobTools, type Settle, type Tx, untilDone } from "#backbone";
import { issueAll, issuingGroup } from "../invoicing/issue.ts";
import type { InvoiceDoc } from "../invoicing/model.ts";
import { findSettings, INVOICES } from "../invoicing/repository.ts";
import { RUNS, type RunDoc } from "./repository.ts";

const KIND = "issue-run";
/** A batch takes about 0.5 s, which bounds the wait of others who need the building's invoice counter. */
const BATCH = 50;
/** The time budget of one job, well below its lease. A follow-up job does the rest. */
const MOST_MS = 30_000;

/** Schedules the job that issues the run. Idempotent. */
export async function beginIssuing(tx: Tx<"billing">, run: RunDoc): Promise<RunDoc> {
  if (run.status !== "draft") return run;
  const version = run.version + 1;
  const after: RunDoc = { ...run, status: "issuing", version, updatedAt: tx.now };
  const { _id, ...fields } = after;
  await tx.collection<RunDoc>(RUNS).updateOne({ _id }, { $set: fields });
  await tx.schedule(issueJob(after));
  return after;
}

interface Data {
  runId: string;
  buildingId: string;
  /** The job's sequence number within the run, which makes its key unique. */
  part: number;
}

const issueJob = ({ _id: runId, buildingId, version }: RunDoc, part = 0) => ({
  kind: KIND,
  key: `${runId}/${version}/${part}`,
  data: { runId, buildingId, part },
});

/** @returns whether there was anything to issue */
export async function issueBatch(
  tx: Tx<"billing">,
  { runId, buildingId }: Omit<Data, "part">,
): Promise<boolean> {
  const invoices = tx.collection<InvoiceDoc>(INVOICES);
  const drafts = await invoices
    .find({ runId, status: "draft" }, { sort: { _id: 1 }, limit: BATCH })
    .toArray();
  if (drafts.length === 0) return false;
  const settings = await findSettings(tx, buildingId);
  await issueAll(tx, { settings, kind: "invoice", drafts });
  return true;
}

async function issueMany({ store }: JobTools<"billing">, data: Data): Promise<boolean> {
  const until = performance.now() + MOST_MS;
  const group = issuingGroup(data.buildingId);
  while (performance.now() < until)
    if (!(await store.inTransaction((tx) => issueBatch(tx, data), group))) return true;
  return false;
}

export const issueRun: JobKind<"billing", Data> = {
  kind: KIND,
  async run({ data }, tools): Promise<Settle<"billing">> {
    const isDone = await issueMany(tools, data);
    return async (tx) => {
      const runs = tx.collection<RunDoc>(RUNS);
      const run = await runs.findOne({ _id: data.runId });
      if (run?.status !== "issuing") return;
      // A repeated run may have added drafts since the last batch.
      const late = await tx
        .collection<InvoiceDoc>(INVOICES)
        .findOne({ runId: run._id, status: "draft" }, { projection: { _id: 1 } });
      if (!isDone || late) return tx.schedule(issueJob(run, data.part + 1));
      const end = { status: "issued" as const, updatedAt: tx.now };
      await runs.updateOne({ _id: run._id }, { $set: end, $inc: { version: 1 } });
    };
  },
  ...untilDone,
};
