/**
 * Rebuilds the search index automatically when a new release has changed the rules for splitting texts into words.
 * Searches use the old index until the new one is complete.
 */
import { type Backbone, type JobKind, untilDone } from "#backbone";
import { WORD_RULES_VERSION } from "#shared/text/words";
import {
  ensureGeneration,
  isOutdated,
  nextGeneration,
  readIndex,
  readIndexInTx,
} from "./generation.ts";
import { RENEW_JOB, renewalJob, startRebuild } from "./rebuild.ts";

/**
 * Schedules a rebuild if the search index was built with older rules for splitting texts into words. It runs at every
 * start of the service.
 */
export async function renewIfOutdated(backbone: Backbone): Promise<void> {
  const store = backbone.store("search", { actorId: "system:search" });
  if (!isOutdated(await readIndex(store.db))) return;
  await store.inTransaction((tx) => tx.schedule(renewalJob));
}

/**
 * The job that starts a rebuild of an outdated search index. It does nothing if a rebuild is already running, because
 * that rebuild schedules this job again if its result is outdated too.
 */
export const renewJob: JobKind<"search"> = {
  kind: RENEW_JOB,
  async run(_job, { store }) {
    // The rebuild writes to new collections. Their MongoDB indexes are created first, because that is not possible
    // inside the transaction.
    await ensureGeneration(store.db, nextGeneration(await readIndex(store.db)));
    return async (tx) => {
      const index = await readIndexInTx(tx);
      if (!index.rebuild && isOutdated(index))
        await startRebuild(tx, `system:rules-${WORD_RULES_VERSION}`);
    };
  },
  ...untilDone,
};
