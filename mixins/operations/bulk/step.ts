/**
 * Runs one step of a bulk operation. Each step is a background job that calls one service, and then stores the result
 * and schedules the next step in one transaction. So after a crash, any node can continue the operation. Repeating a
 * step is safe, because the called service skips the dead letters that the operation has already changed.
 */

import type { DeadLetterResult } from "../../dead-letters/action-schemas.ts";
import { MAX_SELECTION_PAGE } from "../../dead-letters/bulk-action-schemas.ts";
import type { JobKind, JobTools } from "../../jobs/job.ts";
import { libraryCollection } from "../../mongo/library-collection.ts";
import type { Store } from "../../outbox/store.ts";
import {
  getErrorCode,
  isInfrastructureFailure,
  messageOfError,
} from "../../util/errors/failure.ts";
import { backOff } from "../../util/time/back-off.ts";
import type { Clock } from "../../util/time/clock.ts";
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
  type ServiceShare,
} from "./repository.ts";
import { fetchTally } from "./tally.ts";

/** If a step fails this many times with an unexpected error, the operation stops, and its `note` names the error. */
const MAX_FAILURES = 8;

interface StepDeps {
  readonly store: Store<string>;
  /**
   * Calls the services that store dead letters. It acts on behalf of the operator who started the operation, so that
   * the audit log names that operator.
   */
  readonly owners: ClusterLetters;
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
      shares: updateShare(operation, service, (share) =>
        markUnavailable(share, messageOfError(error), tx.now),
      ),
    }));
  }
}

/**
 * Fetches the next page of a service's selected dead letters, and stores their ids and retry cycles as chunks for later
 * steps.
 */
function selectPage(
  deps: StepDeps,
  operation: BulkDoc,
  data: StepData,
  share: ServiceShare,
): Promise<StepResult> {
  const { service, ids, after } = share;
  const { owners } = deps;
  const { filter, until, limit } = operation;
  const remainingLimit =
    (limit ?? Number.POSITIVE_INFINITY) -
    operation.shares.reduce((sum, otherShare) => sum + otherShare.selected, 0);
  const fetchPage = async (): Promise<DeadLetterResult<"select">> => {
    if (ids) return { ...(await owners.ask(service, "freeze", { ids })), after: null };
    if (remainingLimit <= 0) return { letters: [], after: null };
    const page = {
      filter: filter ?? {},
      until: until.toISOString(),
      after,
      limit: Math.min(MAX_SELECTION_PAGE, remainingLimit),
    };
    return owners.ask(service, "select", page);
  };
  return callService(data, service, fetchPage, (page) => {
    const isComplete = page.after === null || page.letters.length >= remainingLimit;
    return saveAndContinue(data, async (current, tx) => {
      const chunks = buildChunks(current, service, page.letters, tx.now);
      if (chunks.length > 0)
        await libraryCollection<ChunkDoc>(tx, CHUNKS).insertMany(chunks);
      const shares = updateShare(current, service, (oldShare) => ({
        ...oldShare,
        selected: oldShare.selected + page.letters.length,
        after: page.after,
        selecting: !isComplete,
        away: null,
      }));
      const isSelecting = shares.some(({ selecting, away }) => selecting && !away);
      const status =
        current.status === "selecting" && !isSelecting ? "running" : current.status;
      return { shares, status, chunks: current.chunks + chunks.length };
    });
  });
}

async function processChunk(
  deps: StepDeps,
  operation: BulkDoc,
  data: StepData,
  { services, onlyBegunChunks }: Extract<NextAction, { kind: "step" }>,
): Promise<StepResult> {
  const { _id: operationId, verb, reason, dryRun, newEventId, force, stage } = operation;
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
  // A cautious replay (`stage`) first tries each chunk as a dry run, to remove the dead letters that would be refused.
  const needsDryRun =
    stage !== undefined && nextChunk.state === "waiting" && !nextChunk.isSifted;
  // Mark the chunk as begun before calling the service. An operation that is stopped then still completes this chunk,
  // and counts its outcomes.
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
    deps.owners.ask(chunk.service, "bulk", {
      operationId,
      verb,
      letters: snapshots,
      ...options,
    });
  return callService(data, chunk.service, sendChunk, ({ outcomes }) =>
    saveAndContinue(data, async (current, tx) => {
      const results = chunk.letters.map(
        (item, index): ChunkItem => ({ ...item, ...outcomes[index] }),
      );
      await (needsDryRun ? splitOffRefused : finishChunk)(tx, chunk, results);
      const { done, refused } = countOutcomes(outcomes);
      const changedCount = needsDryRun ? 0 : done;
      const shares = updateShare(current, chunk.service, (share) => ({
        ...share,
        done: share.done + changedCount,
        refused: share.refused + refused,
        away: null,
      }));
      const refusals = addRefusals(current.refusals, outcomes);
      return {
        shares,
        refusals,
        ...(current.stage && {
          stage: applyRateLimit(current.stage, changedCount, tx.now),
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
  const { _id, stage, shares, updatedAt } = operation;
  if (!stage) return SEND_FULL_STEP;
  // Count the resolved dead letters only up to the size of the trial (`canary`). Counting all of them before each step
  // would take quadratic time.
  const tallyParams = { operationId: _id, resolvedUpTo: stage.canary ?? 1 };
  const counts = await fetchTally(deps.owners, tallyParams, shares);
  return decideSending(stage, counts, updatedAt, deps.clock());
}

const updateShare = (
  { shares }: BulkDoc,
  service: string,
  change: (share: ServiceShare) => ServiceShare,
): ServiceShare[] =>
  shares.map((share) => (share.service === service ? change(share) : share));
