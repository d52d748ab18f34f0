/**
 * Advances a bulk operation step by step. Each step is a background job, and one transaction stores the step's result
 * and schedules the next step.
 */

import { libraryCollection } from "../../../base/mongo/library-collection.ts";
import type { Settle } from "../../../jobs/job.ts";
import type { NewJob } from "../../../outbox/job-row.ts";
import type { Tx } from "../../../outbox/tx.ts";
import { isActive, type NextAction } from "./model.ts";
import { type BulkDoc, OPERATIONS } from "./repository.ts";

export const BULK_STEP = "bulk-step";
export interface StepData {
  operationId: string;
  step: number;
  /**
   * A fencing number: the value of the operation's `run` when this job was scheduled (0 if absent). Resuming or
   * stopping a paused operation increases that value, which invalidates the jobs that were scheduled before.
   */
  run?: number;
}
export type StepResult = Settle<string>;

export const buildStepJob = (
  operationId: string,
  step: number,
  runNumber = 0,
  dueAt?: Date,
): NewJob<StepData> => ({
  kind: BULK_STEP,
  key: `${operationId}/${runNumber}/${step}`,
  data: { operationId, step, run: runNumber },
  ...(dueAt && { dueAt }),
});

export const isCurrentRun = (
  operation: Pick<BulkDoc, "run">,
  { run: runNumber = 0 }: StepData,
): boolean => (operation.run ?? 0) === runNumber;

type OperationUpdate = Partial<BulkDoc>;

export async function updateOperation(
  tx: Tx,
  operation: BulkDoc,
  change: OperationUpdate,
): Promise<BulkDoc> {
  const fields = { ...change, version: operation.version + 1, updatedAt: tx.now };
  await libraryCollection<BulkDoc>(tx, OPERATIONS).updateOne(
    { _id: operation._id },
    { $set: fields },
  );
  return { ...operation, ...fields };
}

/**
 * Loads the bulk operation that a background job belongs to. Returns null if the operation doesn't exist, or if the job
 * is outdated because the operation was paused and then resumed or stopped.
 */
async function findOperationForStep(tx: Tx, data: StepData): Promise<BulkDoc | null> {
  const operation = await libraryCollection<BulkDoc>(tx, OPERATIONS).findOne({
    _id: data.operationId,
  });
  return operation && isCurrentRun(operation, data) ? operation : null;
}

export async function endOperation(
  tx: Tx,
  data: StepData,
  status: "done" | "stopped",
  note: string | null,
): Promise<void> {
  const operation = await findOperationForStep(tx, data);
  if (!operation || !isActive(operation)) return;
  // If an operator has asked to stop, the final status is "stopped" even if all the work happens to be done.
  const isStopping = operation.status === "stopping";
  const stoppedBy =
    operation.stoppedBy ?? (status === "stopped" ? (tx.cause.actorId ?? null) : null);
  await updateOperation(tx, operation, {
    status: isStopping ? "stopped" : status,
    note,
    stoppedBy,
    endedAt: tx.now,
  });
}

export function endOrWait(data: StepData, next: NextAction): StepResult {
  if (next.kind === "end") return (tx) => endOperation(tx, data, next.status, next.note);
  const dueAt = next.kind === "wait" ? next.until : undefined;
  return (tx) =>
    tx.schedule(buildStepJob(data.operationId, data.step + 1, data.run, dueAt));
}

/**
 * Returns a function that applies `change` to the bulk operation, and schedules the job for its next step unless the
 * operation is paused or has ended. The function does nothing if the current job is outdated, because the operation was
 * paused and then resumed or stopped.
 */
export const saveAndContinue =
  (
    data: StepData,
    change: (operation: BulkDoc, tx: Tx) => OperationUpdate | Promise<OperationUpdate>,
  ): StepResult =>
  async (tx) => {
    const operation = await findOperationForStep(tx, data);
    if (!operation) return;
    const updatedOperation = await updateOperation(
      tx,
      operation,
      await change(operation, tx),
    );
    if (isActive(updatedOperation))
      await tx.schedule(buildStepJob(data.operationId, data.step + 1, data.run));
  };
