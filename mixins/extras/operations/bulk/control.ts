/** Pauses, resumes and stops a bulk operation. */
import { libraryCollection } from "../../../base/mongo/library-collection.ts";
import { checkVersion } from "../../../base/util/errors/check-version.ts";
import { type BulkContext, defineCommand } from "./command.ts";
import { BulkNotFoundError } from "./errors.ts";
import { checkPause, checkResume, checkStop, statusAfterResume } from "./model.ts";
import { buildStepJob, updateOperation } from "./progress.ts";
import { type BulkDoc, findBulk, OPERATIONS } from "./repository.ts";
import { type BulkView, ById } from "./schemas.ts";
import { fetchStatusCounts } from "./tally.ts";
import { toBulkView } from "./views.ts";

/**
 * Applies the change that `decide` returns to a bulk operation. `decide` gets the operation as read in the same
 * transaction, because somebody else may have changed it since the request began.
 */
function changeOperation(
  { params: { id }, store, ifMatch }: BulkContext<{ id: string }>,
  decide: (operation: BulkDoc) => Partial<BulkDoc>,
): Promise<BulkView> {
  return store.inTransaction(async (tx) => {
    const operation = await libraryCollection<BulkDoc>(tx, OPERATIONS).findOne({
      _id: id,
    });
    if (!operation) throw new BulkNotFoundError(id);
    checkVersion(operation, ifMatch);
    const updatedOperation = await updateOperation(tx, operation, decide(operation));
    // A bulk operation advances through a chain of background jobs, and that chain ends at a pause. A new job is
    // therefore scheduled, which acts on the new status.
    if (operation.status === "paused")
      await tx.schedule(buildStepJob(id, 1, updatedOperation.run));
    return toBulkView(updatedOperation);
  });
}

/**
 * Asks a bulk operation to stop. The background job that is processing a chunk of dead letters still finishes, and the
 * next job ends the operation.
 */
export const stopBulk = defineCommand(ById, (context) =>
  changeOperation(context, (operation) => {
    checkStop(operation);
    const runNumber = (operation.run ?? 0) + (operation.status === "paused" ? 1 : 0);
    return {
      status: "stopping",
      stoppedBy: context.actorId,
      pausedBy: null,
      run: runNumber,
    };
  }),
);

export const pauseBulk = defineCommand(ById, (context) =>
  changeOperation(context, (operation) => {
    checkPause(operation);
    return { status: "paused", pausedBy: context.actorId, note: null };
  }),
);

export const resumeBulk = defineCommand(ById, async (context) => {
  const { _id: operationId, shares: serviceShares } = await findBulk(
    context.store.db,
    context.params.id,
  );
  const { open: failedCount } = await fetchStatusCounts(
    context.deadLetterClient,
    { operationId },
    serviceShares,
  );
  return changeOperation(context, (operation) => {
    checkResume(operation);
    const { stage: cautiousReplay, run: runNumber = 0 } = operation;
    const update = {
      status: statusAfterResume(operation),
      pausedBy: null,
      note: null,
      run: runNumber + 1,
    };
    return cautiousReplay
      ? { ...update, stage: { ...cautiousReplay, forgiven: failedCount } }
      : update;
  });
});
