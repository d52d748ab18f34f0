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
  // Outside of the transaction, which can't create indexes. The new generation is still empty.
  await ensureGeneration(store.db, nextGeneration(index));
  return store.inTransaction(async (tx) => {
    const begun = await startRebuild(tx, actor.userId);
    return view({ rebuild: begun, last: null });
  });
});

export const showRebuild = implement("search.showRebuild", async ({ store }) =>
  view(await readIndex(store.db)),
);

function view({ rebuild, last }: Pick<IndexDoc, "rebuild" | "last">) {
  const of = rebuild ?? last;
  const failure = rebuild ? null : (last?.failure ?? null);
  const ended = failure === null ? ("idle" as const) : ("failed" as const);
  return {
    state: rebuild ? ("running" as const) : ended,
    failure,
    phase: rebuild?.phase ?? null,
    startedAt: of?.startedAt.toISOString() ?? null,
    finishedAt: rebuild ? null : (last?.finishedAt.toISOString() ?? null),
    events: of?.events ?? 0,
    documents: of?.documents ?? 0,
  };
}
