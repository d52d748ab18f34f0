/**
 * The rebuild of the index. Each job processes one page and schedules the next in the same transaction, so the rebuild
 * continues on any node after a crash. It reads the event log into the next generation, copies older documents from the
 * live one, and switches.
 */
import { type JobKind, type JobTools, type Settle, type Tx, untilDone } from "#backbone";
import { backOff, later } from "#backbone/basics";
import { codeOf, messageOfError } from "#backbone/support";
import { WORD_RULES } from "#shared/text/words";
import { RebuildRunningError } from "./errors.ts";
import { changesOf, READABLE } from "./event-changes.ts";
import {
  documentsName,
  documentsOf,
  indexIn,
  isOutdated,
  nextGeneration,
  type Rebuild,
  readIndex,
  saveIndex,
  vocabularyName,
} from "./generation.ts";
import { mergeInto, saveInto } from "./repository.ts";

const REBUILD = "rebuild";
export const DROP = "drop";
export const RENEW = "renew";

/** Rebuilds an index with outdated rules. The key ensures that this happens once. */
export const renewal = { kind: RENEW, key: `rules-${WORD_RULES}`, data: {} };

const PAGE = 200;
/** A page that has failed, or ended its process, this often ends the rebuild: some five minutes, or ten. */
const MOST_TRIES = 10;
/** How long a generation is kept after its end, for running queries and transactions. Milliseconds. */
const KEEP_MS = 60_000;
/**
 * Delay before copying, so that all transactions that started before the rebuild have ended
 * (mixins/mongo/with-transaction.ts starts no attempt after 5 s). Later ones write to both generations.
 */
const SETTLED_MS = 10_000;

export interface RebuildStep {
  generation: number;
  step: number;
}
type RebuildTools = JobTools<"search">;

/** @throws RebuildRunningError */
export async function startRebuild(tx: Tx<"search">, by: string): Promise<Rebuild> {
  const index = await indexIn(tx);
  if (index.rebuild) throw new RebuildRunningError();
  const generation = nextGeneration(index);
  const begun: Rebuild = {
    generation,
    rules: WORD_RULES,
    phase: "log",
    startedAt: tx.now,
    startedBy: by,
    cursor: null,
    events: 0,
    documents: 0,
  };
  await saveIndex(tx, { rebuild: begun });
  await tx.schedule(stepOf(generation, 1));
  return begun;
}

const stepOf = (generation: number, step: number, dueAt?: Date) => ({
  kind: REBUILD,
  key: `${generation}/${step}`,
  data: { generation, step },
  ...(dueAt && { dueAt }),
});

export const rebuildJob: JobKind<"search", RebuildStep> = {
  kind: REBUILD,
  async run({ data, lapses = 0 }, tools) {
    const { rebuild, live } = await readIndex(tools.store.db);
    if (rebuild?.generation !== data.generation) return async () => {};
    if (lapses >= MOST_TRIES) return failed(data, TOO_MANY_LAPSES);
    return rebuild.phase === "log"
      ? readLog(tools, data, rebuild)
      : takeOver(tools, data, rebuild, live);
  },
  retryAfter: (failures) =>
    failures >= MOST_TRIES ? null : backOff(failures, 1_000, 60_000),
  keepFailed: false,
  giveUp: ({ data }, error) =>
    failed(data, `${codeOf(error)}: ${messageOfError(error).slice(0, 300)}`),
};

const TOO_MANY_LAPSES = `The process ended, or took longer than a minute, ${MOST_TRIES} times at the same page.`;

/** Ends the rebuild. The live index remains, and another rebuild can start. */
const failed =
  ({ generation }: RebuildStep, failure: string): Settle<"search"> =>
  async (tx) => {
    const { rebuild } = await indexIn(tx);
    if (rebuild?.generation !== generation) return;
    const { startedAt, events, documents } = rebuild;
    const last = {
      generation,
      startedAt,
      finishedAt: tx.now,
      events,
      documents,
      failure,
    };
    await saveIndex(tx, { rebuild: null, last });
    await dropLater(tx, generation);
  };

const dropLater = (tx: Tx<"search">, generation: number): Promise<void> =>
  tx.schedule({
    kind: DROP,
    key: String(generation),
    data: { generation, step: 0 },
    dueAt: later(tx.now, KEEP_MS),
  });

async function readLog(
  tools: RebuildTools,
  { generation, step }: RebuildStep,
  rebuild: Rebuild,
): Promise<Settle<"search">> {
  const { call, deps } = tools;
  const { languages } = deps;
  const page = await call("analytics.readLog", {
    eventTypes: [...READABLE],
    limit: PAGE,
    ...(rebuild.cursor !== null && { cursor: rebuild.cursor }),
  });
  return async (tx) => {
    const changes = page.items.flatMap(({ eventType, payload, timestamp }) =>
      changesOf(eventType, { payload: payload as never, timestamp: new Date(timestamp) }),
    );
    await saveInto(tx, generation, changes, languages);
    const done = page.nextCursor === null;
    const next: Rebuild = {
      ...rebuild,
      phase: done ? "merge" : "log",
      cursor: page.nextCursor,
      events: rebuild.events + page.items.length,
    };
    await saveIndex(tx, { rebuild: next });
    const settled = later(rebuild.startedAt, SETTLED_MS);
    await tx.schedule(stepOf(generation, step + 1, done ? settled : undefined));
  };
}

/**
 * Changes made during the rebuild are in both generations. Documents missing in the log are copied from the live one.
 */
async function takeOver(
  tools: RebuildTools,
  { generation, step }: RebuildStep,
  rebuild: Rebuild,
  live: number,
): Promise<Settle<"search">> {
  const { store, deps } = tools;
  const { languages } = deps;
  const found = await documentsOf(store.db, live)
    .find(rebuild.cursor === null ? {} : { _id: { $gt: rebuild.cursor } })
    .sort({ _id: 1 })
    .limit(PAGE)
    .toArray();
  return async (tx) => {
    await mergeInto(tx, generation, found, languages);
    const documents = rebuild.documents + found.length;
    if (found.length === PAGE) {
      await saveIndex(tx, {
        rebuild: { ...rebuild, cursor: found.at(-1)?._id ?? null, documents },
      });
      await tx.schedule(stepOf(generation, step + 1));
      return;
    }
    const { startedAt, events, rules = 1 } = rebuild;
    const last = { generation, startedAt, finishedAt: tx.now, events, documents };
    await saveIndex(tx, { live: generation, rules, rebuild: null, last });
    await dropLater(tx, live);
    // An older version had started this rebuild.
    if (isOutdated({ rules })) await tx.schedule(renewal);
  };
}

/** Deletes a generation that is no longer used. */
export const dropJob: JobKind<"search", RebuildStep> = {
  kind: DROP,
  async run({ data: { generation } }, { store }) {
    for (const name of [documentsName(generation), vocabularyName(generation)])
      await store.db.dropCollection(name);
    return async () => {};
  },
  ...untilDone,
};
