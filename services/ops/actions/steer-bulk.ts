import { checkVersion } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { checkPause, checkResume, checkStop, resumed } from "../bulk/model.ts";
import { changed, stepOf } from "../bulk/progress.ts";
import { findBulk } from "../bulk/repository.ts";
import { tallyOf } from "../bulk/tally.ts";
import { bulkView } from "../bulk/views.ts";

/** Running work is completed first; the next step then sees the new status. */
export const stopBulk = implement(
  "ops.stopBulk",
  async ({ params: { id }, actor, store, ifMatch }) => {
    await findBulk(store.db, id);
    return store.inTransaction(async (tx) => {
      let wasPaused = false;
      const stopping = await changed(tx, id, (operation) => {
        checkVersion(operation, ifMatch);
        checkStop(operation);
        wasPaused = operation.status === "paused";
        const run = (operation.run ?? 0) + (wasPaused ? 1 : 0);
        return { status: "stopping", stoppedBy: actor.userId, pausedBy: null, run };
      });
      // A paused operation has no job that would notice the change.
      if (wasPaused) await tx.schedule(stepOf(id, 1, { run: stopping.run }));
      return bulkView(stopping);
    });
  },
);

export const pauseBulk = implement(
  "ops.pauseBulk",
  async ({ params: { id }, actor, store, ifMatch }) => {
    await findBulk(store.db, id);
    return store.inTransaction(async (tx) => {
      const paused = await changed(tx, id, (operation) => {
        checkVersion(operation, ifMatch);
        checkPause(operation);
        return { status: "paused", pausedBy: actor.userId, note: null };
      });
      return bulkView(paused);
    });
  },
);

export const resumeBulk = implement(
  "ops.resumeBulk",
  async ({ params: { id }, store, ifMatch, ...asking }) => {
    const { shares } = await findBulk(store.db, id);
    const { open } = await tallyOf(asking, { operationId: id }, shares);
    return store.inTransaction(async (tx) => {
      const going = await changed(tx, id, (operation) => {
        checkVersion(operation, ifMatch);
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
      await tx.schedule(stepOf(id, 1, { run: going.run }));
      return bulkView(going);
    });
  },
);
