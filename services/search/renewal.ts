/** Rebuilds an index with outdated word rules (services/shared/text/words.ts) automatically while it remains in use. */
import { type Backbone, type JobKind, untilDone } from "#backbone";
import { WORD_RULES } from "#shared/text/words";
import {
  ensureGeneration,
  indexIn,
  isOutdated,
  nextGeneration,
  readIndex,
} from "./generation.ts";
import { RENEW, renewal, startRebuild } from "./rebuild.ts";

/** Runs at every start of the service. */
export async function renewIfOutdated(backbone: Backbone): Promise<void> {
  const store = backbone.store("search", { actorId: "system:search" });
  if (!isOutdated(await readIndex(store.db))) return;
  await store.inTransaction((tx) => tx.schedule(renewal));
}

/** If a rebuild is running, it schedules this job again at its end if necessary. */
export const renewJob: JobKind<"search"> = {
  kind: RENEW,
  async run(_job, { store }) {
    // Outside of the transaction, which can't create indexes.
    await ensureGeneration(store.db, nextGeneration(await readIndex(store.db)));
    return async (tx) => {
      const index = await indexIn(tx);
      if (!index.rebuild && isOutdated(index))
        await startRebuild(tx, `system:rules-${WORD_RULES}`);
    };
  },
  ...untilDone,
};
