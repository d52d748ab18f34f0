/** Pauses, resumes and stops a bulk operation. */
import { ownCollection } from "../../mongo/own-collection.ts";
import { checkVersion } from "../../util/errors/check-version.ts";
import { type BulkContext, defineCommand } from "./command.ts";
import { BulkNotFoundError } from "./errors.ts";
import { checkPause, checkResume, checkStop, resumed } from "./model.ts";
import { stepOf, written } from "./progress.ts";
import { type BulkDoc, findBulk, OPERATIONS } from "./repository.ts";
import { type BulkView, ById } from "./schemas.ts";
import { tallyOf } from "./tally.ts";
import { bulkView } from "./views.ts";

/** Changes the operation as it is in this transaction, because it may have been stopped in the meantime. */
function steer(
  { params: { id }, store, ifMatch }: BulkContext<{ id: string }>,
  decide: (operation: BulkDoc) => Partial<BulkDoc>,
): Promise<BulkView> {
  return store.inTransaction(async (tx) => {
    const before = await ownCollection<BulkDoc>(tx, OPERATIONS).findOne({ _id: id });
    if (!before) throw new BulkNotFoundError(id);
    checkVersion(before, ifMatch);
    const after = await written(tx, before, decide(before));
    // A paused operation has no job that would notice the change.
    if (before.status === "paused") await tx.schedule(stepOf(id, 1, after.run));
    return bulkView(after);
  });
}

/** Running work is completed first; the next step then sees the new status. */
export const stopBulk = defineCommand(ById, (context) =>
  steer(context, (operation) => {
    checkStop(operation);
    const run = (operation.run ?? 0) + (operation.status === "paused" ? 1 : 0);
    return { status: "stopping", stoppedBy: context.actorId, pausedBy: null, run };
  }),
);

export const pauseBulk = defineCommand(ById, (context) =>
  steer(context, (operation) => {
    checkPause(operation);
    return { status: "paused", pausedBy: context.actorId, note: null };
  }),
);

export const resumeBulk = defineCommand(ById, async (context) => {
  const { _id: operationId, shares } = await findBulk(
    context.store.db,
    context.params.id,
  );
  const { open } = await tallyOf(context.owners, { operationId }, shares);
  return steer(context, (operation) => {
    checkResume(operation);
    const { stage, run = 0 } = operation;
    const after = {
      status: resumed(operation),
      pausedBy: null,
      note: null,
      run: run + 1,
    };
    return stage ? { ...after, stage: { ...stage, forgiven: open } } : after;
  });
});
