/**
 * A step of a bulk operation. Each step is a job that asks one service and stores the result with the next step, so the
 * operation continues on any node after a crash. If a step is repeated, the owner recognises the letters it has already
 * changed (mixins/dead-letters/bulk.ts).
 */

import type { Answer } from "../../dead-letters/action-schemas.ts";
import { MOST_SELECTED } from "../../dead-letters/bulk-action-schemas.ts";
import type { JobKind, JobTools } from "../../jobs/job.ts";
import { ownCollection } from "../../mongo/own-collection.ts";
import type { Store } from "../../outbox/store.ts";
import {
  codeOf,
  isInfrastructureFailure,
  messageOfError,
} from "../../util/errors/failure.ts";
import { backOff } from "../../util/time/back-off.ts";
import type { Clock } from "../../util/time/clock.ts";
import type { ClusterLetters } from "../letters.ts";
import { begin, finished, sifted } from "./chunk.ts";
import {
  awayNow,
  countsOf,
  isGoing,
  type Next,
  nextOf,
  nextWithoutChunk,
  withRefusals,
} from "./model.ts";
import {
  BULK_STEP,
  type End,
  ended,
  endOrWait,
  goOn,
  isOfRun,
  type StepData,
} from "./progress.ts";
import {
  type BulkDoc,
  CHUNKS,
  type ChunkDoc,
  type ChunkLetter,
  chunksOf,
  OPERATIONS,
  type Share,
} from "./repository.ts";
import { type Gate, gateOf, OPEN_GATE, paced } from "./stage.ts";
import { tallyOf } from "./tally.ts";

/** After this many unexpected failures of a step, the operation stops with the reason. */
const MAX_FAILURES = 8;

interface Tools {
  readonly store: Store<string>;
  /** Asked in the name of who has started the operation, for the audit. */
  readonly owners: ClusterLetters;
  readonly clock: Clock;
}

export const createBulkJob = <O extends string>(
  connect: (tools: JobTools<O>, operation: BulkDoc) => Omit<Tools, "store">,
): JobKind<O, StepData> => ({
  kind: BULK_STEP,
  async run({ data }, jobTools) {
    const store: Store<string> = jobTools.store;
    const operation = await ownCollection<BulkDoc>(store.db, OPERATIONS).findOne({
      _id: data.operationId,
    });
    if (!operation || !isGoing(operation) || !isOfRun(operation, data))
      return async () => {};
    const tools = { store, ...connect(jobTools, operation) };
    const next = nextOf(operation, tools.clock());
    if (next.kind === "select") return selectPage(tools, operation, data, next.share);
    if (next.kind === "step") return takeStep(tools, operation, data, next);
    return endOrWait(data, next);
  },
  retryAfter: (failures) =>
    failures >= MAX_FAILURES ? null : backOff(failures, 500, 60_000),
  keepFailed: false,
  giveUp({ data }, error) {
    const note = `The operation can't continue (${codeOf(error)}: ${messageOfError(error).slice(0, 300)}).`;
    return (tx) => ended(tx, data, "stopped", note);
  },
});

/** Asks a service. If it is unavailable, it is marked, and the others continue. */
async function askShare<T>(
  data: StepData,
  service: string,
  question: () => Promise<T>,
  then: (answer: T) => End,
): Promise<End> {
  try {
    return then(await question());
  } catch (error) {
    if (!isInfrastructureFailure(error)) throw error;
    return goOn(data, (operation, tx) => ({
      shares: withShare(operation, service, (share) =>
        awayNow(share, messageOfError(error), tx.now),
      ),
    }));
  }
}

/** Stores the next page of a service's letters with their current state as chunks. */
function selectPage(
  tools: Tools,
  operation: BulkDoc,
  data: StepData,
  share: Share,
): Promise<End> {
  const { service, ids, after } = share;
  const { owners } = tools;
  const { filter, until, limit } = operation;
  const room =
    (limit ?? Number.POSITIVE_INFINITY) -
    operation.shares.reduce((sum, one) => sum + one.selected, 0);
  const question = async (): Promise<Answer<"select">> => {
    if (ids) return { ...(await owners.ask(service, "freeze", { ids })), after: null };
    if (room <= 0) return { letters: [], after: null };
    const page = {
      filter: filter ?? {},
      until: until.toISOString(),
      after,
      limit: Math.min(MOST_SELECTED, room),
    };
    return owners.ask(service, "select", page);
  };
  return askShare(data, service, question, (page) => {
    const complete = page.after === null || page.letters.length >= room;
    return goOn(data, async (now, tx) => {
      const chunks = chunksOf(now, service, page.letters, tx.now);
      if (chunks.length > 0) await ownCollection<ChunkDoc>(tx, CHUNKS).insertMany(chunks);
      const shares = withShare(now, service, (one) => ({
        ...one,
        selected: one.selected + page.letters.length,
        after: page.after,
        selecting: !complete,
        away: null,
      }));
      const isSelecting = shares.some(({ selecting, away }) => selecting && !away);
      const status = now.status === "selecting" && !isSelecting ? "running" : now.status;
      return { shares, status, chunks: now.chunks + chunks.length };
    });
  });
}

async function takeStep(
  tools: Tools,
  operation: BulkDoc,
  data: StepData,
  { services, begun }: Extract<Next, { kind: "step" }>,
): Promise<End> {
  const { _id: operationId, verb, reason, dryRun, newEventId, force, stage } = operation;
  const gate = begun ? OPEN_GATE : await gateFor(tools, operation);
  if (gate.kind === "wait") return endOrWait(data, gate);
  if (gate.kind === "pause")
    return goOn(data, (_, tx) => ({
      status: "paused",
      pausedBy: tx.cause.actorId ?? null,
      note: gate.note,
    }));
  const chunks = ownCollection<ChunkDoc>(tools.store.db, CHUNKS);
  const left = {
    operationId,
    state: { $in: begun ? (["begun"] as const) : (["begun", "waiting"] as const) },
  };
  const found = await chunks.findOne({ ...left, service: { $in: services } } as never, {
    sort: { _id: 1 },
  });
  if (!found) {
    const count = await chunks.countDocuments(left as never);
    return endOrWait(data, nextWithoutChunk(operation, count, tools.clock()));
  }
  const mustSift = stage !== undefined && found.state === "waiting" && !found.isSifted;
  // When stopping, started chunks are still completed and counted.
  const chunk = mustSift
    ? found
    : await tools.store.inTransaction((tx) => begin(tx, found, gate.most));
  const letters = chunk.letters.map(({ id, episode }) => ({ id, episode }));
  const options = {
    reason,
    dryRun: dryRun || mustSift,
    ...(verb === "replay" && { newEventId, force }),
  };
  const question = () =>
    tools.owners.ask(chunk.service, "bulk", {
      operationId,
      verb,
      letters,
      ...options,
    });
  return askShare(data, chunk.service, question, ({ outcomes }) =>
    goOn(data, async (now, tx) => {
      const told = chunk.letters.map(
        (letter, at): ChunkLetter => ({ ...letter, ...outcomes[at] }),
      );
      await (mustSift ? sifted : finished)(tx, chunk, told);
      const { done, refused } = countsOf(outcomes);
      const sent = mustSift ? 0 : done;
      const shares = withShare(now, chunk.service, (share) => ({
        ...share,
        done: share.done + sent,
        refused: share.refused + refused,
        away: null,
      }));
      const refusals = withRefusals(now.refusals, outcomes);
      return {
        shares,
        refusals,
        ...(now.stage && { stage: paced(now.stage, sent, tx.now) }),
      };
    }),
  );
}

/** @throws UnavailableError if an owner can't report the results; the step is retried */
async function gateFor(tools: Tools, operation: BulkDoc): Promise<Gate> {
  const { _id, stage, shares, updatedAt } = operation;
  if (!stage) return OPEN_GATE;
  // Counting all resolved letters before each step would make a replay quadratic.
  const question = { operationId: _id, resolvedUpTo: stage.canary ?? 1 };
  const became = await tallyOf(tools.owners, question, shares);
  return gateOf(stage, became, updatedAt, tools.clock());
}

const withShare = (
  { shares }: BulkDoc,
  service: string,
  change: (share: Share) => Share,
): Share[] => shares.map((share) => (share.service === service ? change(share) : share));
