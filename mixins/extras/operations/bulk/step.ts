/**
 * Runs one step of a bulk operation. Each step is a background job that calls one service, and then stores the result
 * and schedules the next step in one transaction. So after a crash, any node can continue the operation. Repeating a
 * step is safe, because the called service skips the dead letters that the operation has already changed.
 */

import { libraryCollection } from "../../../base/mongo/library-collection.ts";
import {
  getErrorCode,
  isInfrastructureFailure,
  messageOfError,
} from "../../../base/util/errors/failure.ts";
import { backOff } from "../../../base/util/time/back-off.ts";
import type { Clock } from "../../../base/util/time/clock.ts";
import type { DeadLetterResult } from "../../../dead-letters/action-schemas.ts";
import { MAX_SELECTION_PAGE } from "../../../dead-letters/bulk-action-schemas.ts";
import type { JobKind, JobTools } from "../../../jobs/job.ts";
import type { Store } from "../../../outbox/store.ts";
import type { ClusterLetters } from "../dead-letters.ts";
import {
  applyRateLimit,
  decideSending,
  SEND_FULL_STEP,
  type SendDecision,
} from "./cautious-replay.ts";
import { beginChunk, finishChunk, splitOffRefused } from "./chunk.ts";
import {
  addRefusals,
  countOutcomes,
  decideNextAction,
  decideWaitOrEnd,
  isActive,
  markUnavailable,
  type NextAction,
} from "./model.ts";
import {
  BULK_STEP,
  endOperation,
  endOrWait,
  isCurrentRun,
  type StepData,
  type StepResult,
  saveAndContinue,
} from "./progress.ts";
import {
  type BulkDoc,
  buildChunks,
  CHUNKS,
  type ChunkDoc,
  type ChunkItem,
  OPERATIONS,
  type ServiceProgress,
} from "./repository.ts";
import { fetchStatusCounts } from "./tally.ts";

/**
 * If one of the bulk operation's background jobs fails this many times with an unexpected error, the operation stops,
 * and its `note` names the error.
 */
const MAX_FAILURES = 8;

interface StepDeps {
  readonly store: Store<string>;
  /**
   * Calls the services that store dead letters. It acts on behalf of the operator who started the operation, so that
   * the audit log names that operator.
   */
  readonly deadLetterClient: ClusterLetters;
  readonly clock: Clock;
}

export const createBulkJob = <O extends string>(
  createDeps: (jobTools: JobTools<O>, operation: BulkDoc) => Omit<StepDeps, "store">,
): JobKind<O, StepData> => ({
  kind: BULK_STEP,
  async run({ data }, jobTools) {
    const store: Store<string> = jobTools.store;
    const operation = await libraryCollection<BulkDoc>(store.db, OPERATIONS).findOne({
      _id: data.operationId,
    });
    if (!operation || !isActive(operation) || !isCurrentRun(operation, data))
      return async () => {};
    const deps = { store, ...createDeps(jobTools, operation) };
    const next = decideNextAction(operation, deps.clock());
    if (next.kind === "select") return selectPage(deps, operation, data, next.share);
    if (next.kind === "step") return processChunk(deps, operation, data, next);
    return endOrWait(data, next);
  },
  retryAfter: (failures) =>
    failures >= MAX_FAILURES ? null : backOff(failures, 500, 60_000),
  keepFailed: false,
  giveUp({ data }, error) {
    const note = `The operation can't continue (${getErrorCode(error)}: ${messageOfError(error).slice(0, 300)}).`;
    return (tx) => endOperation(tx, data, "stopped", note);
  },
});

/**
 * Calls one service, and passes the response to `onResponse`. If the service is unavailable, that is recorded in the
 * operation instead, and the next steps continue with the other services.
 */
async function callService<T>(
  data: StepData,
  service: string,
  call: () => Promise<T>,
  onResponse: (response: T) => StepResult,
): Promise<StepResult> {
  try {
    return onResponse(await call());
  } catch (error) {
    if (!isInfrastructureFailure(error)) throw error;
    return saveAndContinue(data, (operation, tx) => ({
      shares: updateServiceProgress(operation, service, (share) =>
        markUnavailable(share, messageOfError(error), tx.now),
      ),
    }));
  }
}

/**
 * Fetches the next page of the dead letters that the bulk operation selects in one service. Their ids and retry cycles
 * are stored in chunk documents, which later jobs process.
 */
function selectPage(
  deps: StepDeps,
  operation: BulkDoc,
  data: StepData,
  share: ServiceProgress,
): Promise<StepResult> {
  const { service, ids, after } = share;
  const { deadLetterClient } = deps;
  const { filter, until, limit } = operation;
  const remainingLimit =
    (limit ?? Number.POSITIVE_INFINITY) -
    operation.shares.reduce((sum, otherShare) => sum + otherShare.selected, 0);
  const fetchPage = async (): Promise<DeadLetterResult<"select">> => {
    if (ids)
      return { ...(await deadLetterClient.ask(service, "freeze", { ids })), after: null };
    if (remainingLimit <= 0) return { letters: [], after: null };
    const page = {
      filter: filter ?? {},
      until: until.toISOString(),
      after,
      limit: Math.min(MAX_SELECTION_PAGE, remainingLimit),
    };
    return deadLetterClient.ask(service, "select", page);
  };
  return callService(data, service, fetchPage, (page) => {
    const isComplete = page.after === null || page.letters.length >= remainingLimit;
    return saveAndContinue(data, async (currentOperation, tx) => {
      const chunks = buildChunks(currentOperation, service, page.letters, tx.now);
      if (chunks.length > 0)
        await libraryCollection<ChunkDoc>(tx, CHUNKS).insertMany(chunks);
      const shares = updateServiceProgress(currentOperation, service, (oldShare) => ({
        ...oldShare,
        selected: oldShare.selected + page.letters.length,
        after: page.after,
        selecting: !isComplete,
        away: null,
      }));
      const isSelecting = shares.some(
        ({ selecting, away: outage }) => selecting && !outage,
      );
      const status =
        currentOperation.status === "selecting" && !isSelecting
          ? "running"
          : currentOperation.status;
      return { shares, status, chunks: currentOperation.chunks + chunks.length };
    });
  });
}

async function processChunk(
  deps: StepDeps,
  operation: BulkDoc,
  data: StepData,
  { services, onlyBegunChunks }: Extract<NextAction, { kind: "step" }>,
): Promise<StepResult> {
  const {
    _id: operationId,
    verb,
    reason,
    dryRun,
    newEventId,
    force,
    stage: cautiousReplay,
  } = operation;
  const decision = onlyBegunChunks
    ? SEND_FULL_STEP
    : await loadSendDecision(deps, operation);
  if (decision.kind === "wait") return endOrWait(data, decision);
  if (decision.kind === "pause")
    return saveAndContinue(data, (_, tx) => ({
      status: "paused",
      pausedBy: tx.cause.actorId ?? null,
      note: decision.note,
    }));
  const chunks = libraryCollection<ChunkDoc>(deps.store.db, CHUNKS);
  const unfinishedFilter = {
    operationId,
    state: {
      $in: onlyBegunChunks ? (["begun"] as const) : (["begun", "waiting"] as const),
    },
  };
  const nextChunk = await chunks.findOne(
    { ...unfinishedFilter, service: { $in: services } } as never,
    {
      sort: { _id: 1 },
    },
  );
  if (!nextChunk) {
    const count = await chunks.countDocuments(unfinishedFilter as never);
    return endOrWait(data, decideWaitOrEnd(operation, count, deps.clock()));
  }
  // A cautious replay first tries each chunk as a dry run, to remove the dead letters that would be refused. `isSifted`
  // means that the chunk has already had its dry run.
  const needsDryRun =
    cautiousReplay !== undefined && nextChunk.state === "waiting" && !nextChunk.isSifted;
  // The chunk is marked as begun before the service is called. If an operator stops the operation meanwhile, a begun
  // chunk is still completed, so that its changed dead letters are counted.
  const chunk = needsDryRun
    ? nextChunk
    : await deps.store.inTransaction((tx) =>
        beginChunk(tx, nextChunk, decision.maxCount),
      );
  const snapshots = chunk.letters.map(({ id, episode }) => ({ id, episode }));
  const options = {
    reason,
    dryRun: dryRun || needsDryRun,
    ...(verb === "replay" && { newEventId, force }),
  };
  const sendChunk = () =>
    deps.deadLetterClient.ask(chunk.service, "bulk", {
      operationId,
      verb,
      letters: snapshots,
      ...options,
    });
  return callService(data, chunk.service, sendChunk, ({ outcomes }) =>
    saveAndContinue(data, async (currentOperation, tx) => {
      const results = chunk.letters.map(
        (item, index): ChunkItem => ({ ...item, ...outcomes[index] }),
      );
      await (needsDryRun ? splitOffRefused : finishChunk)(tx, chunk, results);
      const { done, refused } = countOutcomes(outcomes);
      const changedCount = needsDryRun ? 0 : done;
      const shares = updateServiceProgress(currentOperation, chunk.service, (share) => ({
        ...share,
        done: share.done + changedCount,
        refused: share.refused + refused,
        away: null,
      }));
      const refusals = addRefusals(currentOperation.refusals, outcomes);
      return {
        shares,
        refusals,
        ...(currentOperation.stage && {
          stage: applyRateLimit(currentOperation.stage, changedCount, tx.now),
        }),
      };
    }),
  );
}

/**
 * Decides whether the operation may process more dead letters now. For a cautious replay, it first fetches the results
 * so far from the services.
 * @throws if one of the services is unavailable, so that the step is retried
 */
async function loadSendDecision(
  deps: StepDeps,
  operation: BulkDoc,
): Promise<SendDecision> {
  const { _id, stage: cautiousReplay, shares, updatedAt } = operation;
  if (!cautiousReplay) return SEND_FULL_STEP;
  // Successfully replayed dead letters are counted only up to the size of the initial trial (`canary`), which is all
  // that the decision needs. Counting all of them before each chunk would take quadratic time.
  const tallyParams = { operationId: _id, resolvedUpTo: cautiousReplay.canary ?? 1 };
  const counts = await fetchStatusCounts(deps.deadLetterClient, tallyParams, shares);
  return decideSending(cautiousReplay, counts, updatedAt, deps.clock());
}

const updateServiceProgress = (
  { shares }: BulkDoc,
  service: string,
  change: (share: ServiceProgress) => ServiceProgress,
): ServiceProgress[] =>
  shares.map((share) => (share.service === service ? change(share) : share));
