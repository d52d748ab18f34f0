/**
 * Rebuilds the search index as a new generation (version), while searches use the live one. The rebuild indexes the
 * event log, merges in the live generation's documents, and then switches to the new generation. Each job processes one
 * page and schedules the next in the same transaction, so after a crash the rebuild continues on any node.
 */
import { type JobKind, type JobTools, type Settle, type Tx, untilDone } from "#backbone";
import { backOff, later } from "#backbone/basics";
import { getErrorCode, messageOfError } from "#backbone/support";
import { WORD_RULES_VERSION } from "#shared/text/words";
import { RebuildRunningError } from "./errors.ts";
import { INDEXED_EVENTS, toChanges } from "./event-changes.ts";
import {
  documentCollection,
  documentsName,
  isOutdated,
  nextGeneration,
  type Rebuild,
  readIndex,
  readIndexInTx,
  saveIndex,
  vocabularyName,
} from "./generation.ts";
import { mergeInto, saveInto } from "./repository.ts";

const REBUILD_JOB = "rebuild";
export const DROP_JOB = "drop";
export const RENEW_JOB = "renew";

/**
 * The job that rebuilds an index that was built with older rules for splitting texts into words. Its key contains the
 * rules' version, so the job is not scheduled twice.
 */
export const renewalJob = {
  kind: RENEW_JOB,
  key: `rules-${WORD_RULES_VERSION}`,
  data: {},
};

const PAGE_SIZE = 200;
/**
 * The rebuild fails if the job for one page has thrown an error, or has crashed or timed out, this many times. That
 * takes about five minutes with errors, and ten with crashes.
 */
const MAX_ATTEMPTS = 10;
/**
 * How long the collections of an unused generation of the index are kept, so that running queries and transactions can
 * finish.
 */
const DROP_DELAY_MS = 60_000;
/**
 * The minimum time from the start of a rebuild until it begins to merge in the live index's documents. A transaction
 * that began before the rebuild writes only to the live index, so the merge must wait until it has ended. Ten seconds
 * are enough, because a transaction is not retried after 5 seconds. Later transactions write to both indexes.
 */
const MERGE_DELAY_MS = 10_000;

export interface RebuildStep {
  generation: number;
  step: number;
}
type RebuildTools = JobTools<"search">;

/**
 * Records that a rebuild of the search index has started, and schedules its first job.
 * @throws RebuildRunningError if a rebuild is already running
 */
export async function startRebuild(
  tx: Tx<"search">,
  startedBy: string,
): Promise<Rebuild> {
  const index = await readIndexInTx(tx);
  if (index.rebuild) throw new RebuildRunningError();
  const generation = nextGeneration(index);
  const rebuild: Rebuild = {
    generation,
    rules: WORD_RULES_VERSION,
    phase: "log",
    startedAt: tx.now,
    startedBy,
    cursor: null,
    events: 0,
    documents: 0,
  };
  await saveIndex(tx, { rebuild });
  await tx.schedule(buildStepJob(generation, 1));
  return rebuild;
}

const buildStepJob = (generation: number, step: number, dueAt?: Date) => ({
  kind: REBUILD_JOB,
  key: `${generation}/${step}`,
  data: { generation, step },
  ...(dueAt && { dueAt }),
});

export const rebuildJob: JobKind<"search", RebuildStep> = {
  kind: REBUILD_JOB,
  async run({ data, lapses: crashCount = 0 }, tools) {
    const { rebuild, live: liveGeneration } = await readIndex(tools.store.db);
    if (rebuild?.generation !== data.generation) return async () => {};
    if (crashCount >= MAX_ATTEMPTS) return failRebuild(data, TOO_MANY_CRASHES);
    return rebuild.phase === "log"
      ? indexLogPage(tools, data, rebuild)
      : mergeLivePage(tools, data, rebuild, liveGeneration);
  },
  retryAfter: (failures) =>
    failures >= MAX_ATTEMPTS ? null : backOff(failures, 1_000, 60_000),
  keepFailed: false,
  giveUp: ({ data }, error) =>
    failRebuild(data, `${getErrorCode(error)}: ${messageOfError(error).slice(0, 300)}`),
};

const TOO_MANY_CRASHES = `The process ended, or took longer than a minute, ${MAX_ATTEMPTS} times at the same page.`;

/**
 * Returns a transaction callback that records the rebuild as failed, and schedules the deletion of its collections. The
 * live index stays in use, and another rebuild can be started.
 */
const failRebuild =
  ({ generation }: RebuildStep, failure: string): Settle<"search"> =>
  async (tx) => {
    const { rebuild } = await readIndexInTx(tx);
    if (rebuild?.generation !== generation) return;
    const { startedAt, events, documents } = rebuild;
    const rebuildResult = {
      generation,
      startedAt,
      finishedAt: tx.now,
      events,
      documents,
      failure,
    };
    await saveIndex(tx, { rebuild: null, last: rebuildResult });
    await dropLater(tx, generation);
  };

const dropLater = (tx: Tx<"search">, generation: number): Promise<void> =>
  tx.schedule({
    kind: DROP_JOB,
    key: String(generation),
    data: { generation, step: 0 },
    dueAt: later(tx.now, DROP_DELAY_MS),
  });

async function indexLogPage(
  tools: RebuildTools,
  { generation, step }: RebuildStep,
  rebuild: Rebuild,
): Promise<Settle<"search">> {
  const { call, deps } = tools;
  const { languages } = deps;
  const page = await call("analytics.readLog", {
    eventTypes: [...INDEXED_EVENTS],
    limit: PAGE_SIZE,
    ...(rebuild.cursor !== null && { cursor: rebuild.cursor }),
  });
  return async (tx) => {
    const changes = page.items.flatMap(({ eventType, payload, timestamp }) =>
      toChanges(eventType, { payload: payload as never, timestamp: new Date(timestamp) }),
    );
    await saveInto(tx, generation, changes, languages);
    const isLastPage = page.nextCursor === null;
    const nextState: Rebuild = {
      ...rebuild,
      phase: isLastPage ? "merge" : "log",
      cursor: page.nextCursor,
      events: rebuild.events + page.items.length,
    };
    await saveIndex(tx, { rebuild: nextState });
    const mergeStartsAt = later(rebuild.startedAt, MERGE_DELAY_MS);
    await tx.schedule(
      buildStepJob(generation, step + 1, isLastPage ? mergeStartsAt : undefined),
    );
  };
}

/**
 * Merges one page of the live index's documents into the new index. The new index was built from the event log, so it
 * lacks the items whose events have expired. After the last page, the new index becomes the live one. Changes made
 * during the rebuild are already in both indexes.
 */
async function mergeLivePage(
  tools: RebuildTools,
  { generation, step }: RebuildStep,
  rebuild: Rebuild,
  liveGeneration: number,
): Promise<Settle<"search">> {
  const { store, deps } = tools;
  const { languages } = deps;
  const liveDocs = await documentCollection(store.db, liveGeneration)
    .find(rebuild.cursor === null ? {} : { _id: { $gt: rebuild.cursor } })
    .sort({ _id: 1 })
    .limit(PAGE_SIZE)
    .toArray();
  return async (tx) => {
    await mergeInto(tx, generation, liveDocs, languages);
    const documents = rebuild.documents + liveDocs.length;
    if (liveDocs.length === PAGE_SIZE) {
      await saveIndex(tx, {
        rebuild: { ...rebuild, cursor: liveDocs.at(-1)?._id ?? null, documents },
      });
      await tx.schedule(buildStepJob(generation, step + 1));
      return;
    }
    const { startedAt, events, rules } = rebuild;
    const rebuildResult = {
      generation,
      startedAt,
      finishedAt: tx.now,
      events,
      documents,
    };
    await saveIndex(tx, { live: generation, rules, rebuild: null, last: rebuildResult });
    await dropLater(tx, liveGeneration);
    // If the rules for splitting texts into words have changed during this rebuild, another one is needed.
    if (isOutdated({ rules })) await tx.schedule(renewalJob);
  };
}

/** The job that drops the collections of an unused generation (version) of the search index. */
export const dropJob: JobKind<"search", RebuildStep> = {
  kind: DROP_JOB,
  async run({ data: { generation } }, { store }) {
    for (const name of [documentsName(generation), vocabularyName(generation)])
      await store.db.dropCollection(name);
    return async () => {};
  },
  ...untilDone,
};
