/**
 * Continues a bulk operation step by step. Each step is a job whose result is stored with the next step in one
 * transaction.
 */

import type { Settle } from "../../jobs/job.ts";
import { ownCollection } from "../../mongo/own-collection.ts";
import type { NewJob } from "../../outbox/job-row.ts";
import type { Tx } from "../../outbox/tx.ts";
import { isGoing, type Next } from "./model.ts";
import { type BulkDoc, OPERATIONS } from "./repository.ts";

export const BULK_STEP = "bulk-step";
export interface StepData {
  operationId: string;
  step: number;
  /** Value when the step was planned. Resuming or stopping starts a new run. Absent: 0. */
  run?: number;
}
export type End = Settle<string>;

export const stepOf = (
  operationId: string,
  step: number,
  run = 0,
  dueAt?: Date,
): NewJob<StepData> => ({
  kind: BULK_STEP,
  key: `${operationId}/${run}/${step}`,
  data: { operationId, step, run },
  ...(dueAt && { dueAt }),
});

export const isOfRun = (
  operation: Pick<BulkDoc, "run">,
  { run = 0 }: StepData,
): boolean => (operation.run ?? 0) === run;

type Fields = Partial<BulkDoc>;

export async function written(
  tx: Tx,
  operation: BulkDoc,
  change: Fields,
): Promise<BulkDoc> {
  const fields = { ...change, version: operation.version + 1, updatedAt: tx.now };
  await ownCollection<BulkDoc>(tx, OPERATIONS).updateOne(
    { _id: operation._id },
    { $set: fields },
  );
  return { ...operation, ...fields };
}

/** Returns null if a later run has taken over or the operation no longer exists. */
async function ofStep(tx: Tx, data: StepData): Promise<BulkDoc | null> {
  const operation = await ownCollection<BulkDoc>(tx, OPERATIONS).findOne({
    _id: data.operationId,
  });
  return operation && isOfRun(operation, data) ? operation : null;
}

export async function ended(
  tx: Tx,
  data: StepData,
  status: "done" | "stopped",
  note: string | null,
): Promise<void> {
  const operation = await ofStep(tx, data);
  if (!operation || !isGoing(operation)) return;
  // A stop after the last step still results in "stopped", as requested.
  const isStopping = operation.status === "stopping";
  const stoppedBy =
    operation.stoppedBy ?? (status === "stopped" ? (tx.cause.actorId ?? null) : null);
  await written(tx, operation, {
    status: isStopping ? "stopped" : status,
    note,
    stoppedBy,
    endedAt: tx.now,
  });
}

export function endOrWait(data: StepData, next: Next): End {
  if (next.kind === "end") return (tx) => ended(tx, data, next.status, next.note);
  const dueAt = next.kind === "wait" ? next.until : undefined;
  return (tx) => tx.schedule(stepOf(data.operationId, data.step + 1, data.run, dueAt));
}

/** Stores the result of a step and plans the next one, unless a later run has taken over. */
export const goOn =
  (
    data: StepData,
    change: (operation: BulkDoc, tx: Tx) => Fields | Promise<Fields>,
  ): End =>
  async (tx) => {
    const operation = await ofStep(tx, data);
    if (!operation) return;
    const after = await written(tx, operation, await change(operation, tx));
    if (isGoing(after))
      await tx.schedule(stepOf(data.operationId, data.step + 1, data.run));
  };
