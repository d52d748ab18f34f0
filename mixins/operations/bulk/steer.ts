/** Pauses, resumes and stops a bulk operation. */
import { checkVersion } from "../../util/errors/check-version.ts";
import { defineCommand } from "./command.ts";
import { checkPause, checkResume, checkStop, resumed } from "./model.ts";
import { changed, stepOf } from "./progress.ts";
import { findBulk } from "./repository.ts";
import { ById } from "./schemas.ts";
import { tallyOf } from "./tally.ts";
import { bulkView } from "./views.ts";

/** Running work is completed first; the next step then sees the new status. */
export const stopBulk = defineCommand(
  ById,
  async ({ params: { id }, actorId, store, ifMatch }) => {
    await findBulk(store.db, id);
    return store.inTransaction(async (tx) => {
      let wasPaused = false;
      const stopping = await changed(tx, id, (operation) => {
        checkVersion(operation, ifMatch);
        checkStop(operation);
        wasPaused = operation.status === "paused";
        const run = (operation.run ?? 0) + (wasPaused ? 1 : 0);
        return { status: "stopping", stoppedBy: actorId, pausedBy: null, run };
      });
      // A paused operation has no job that would notice the change.
      if (wasPaused) await tx.schedule(stepOf(id, 1, { run: stopping.run }));
      return bulkView(stopping);
    });
  },
);

export const pauseBulk = defineCommand(
  ById,
  async ({ params: { id }, actorId, store, ifMatch }) => {
    await findBulk(store.db, id);
    return store.inTransaction(async (tx) => {
      const paused = await changed(tx, id, (operation) => {
        checkVersion(operation, ifMatch);
        checkPause(operation);
        return { status: "paused", pausedBy: actorId, note: null };
      });
      return bulkView(paused);
    });
  },
);

export const resumeBulk = defineCommand(
  ById,
  async ({ params: { id }, store, ifMatch, owners }) => {
    const { shares } = await findBulk(store.db, id);
    const { open } = await tallyOf(owners, { operationId: id }, shares);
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
