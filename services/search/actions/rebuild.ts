import { implement } from "#shared/domain/implement";
import { RebuildRunningError } from "../errors.ts";
import {
  ensureGeneration,
  type IndexDoc,
  nextGeneration,
  readIndex,
} from "../generation.ts";
import { startRebuild } from "../rebuild.ts";

export const rebuild = implement("search.rebuild", async ({ actor, store }) => {
  const index = await readIndex(store.db);
  if (index.rebuild) throw new RebuildRunningError();
  // A rebuild fills a new generation (version) of the search index, which has its own collections. Their MongoDB
  // indexes are created first, because that is not possible inside the transaction. The collections are still empty, so
  // this is fast.
  await ensureGeneration(store.db, nextGeneration(index));
  return store.inTransaction(async (tx) => {
    const startedRebuild = await startRebuild(tx, actor.userId);
    return viewRebuild({ rebuild: startedRebuild, last: null });
  });
});

export const showRebuild = implement("search.showRebuild", async ({ store }) =>
  viewRebuild(await readIndex(store.db)),
);

function viewRebuild({ rebuild, last }: Pick<IndexDoc, "rebuild" | "last">) {
  const latestRebuild = rebuild ?? last;
  const failure = rebuild ? null : (last?.failure ?? null);
  const endState = failure === null ? ("idle" as const) : ("failed" as const);
  return {
    state: rebuild ? ("running" as const) : endState,
    failure,
    phase: rebuild?.phase ?? null,
    startedAt: latestRebuild?.startedAt.toISOString() ?? null,
    finishedAt: rebuild ? null : (last?.finishedAt.toISOString() ?? null),
    events: latestRebuild?.events ?? 0,
    documents: latestRebuild?.documents ?? 0,
  };
}
