/**
 * Does one service's part of a bulk operation, which replays, discards or restores many dead letters. A step of the
 * operation is repeated if its job has crashed. So a dead letter that already has an audit entry of this operation is
 * left unchanged, and is reported as done.
 */
import type { Filter } from "mongodb";
import { libraryCollection } from "../mongo/library-collection.ts";
import type { OutboxRow } from "../outbox/row.ts";
import type { Tx } from "../outbox/tx.ts";
import { getErrorCode, isTransient, messageOfError } from "../util/errors/failure.ts";
import type { DeadLetterParams, DeadLetterResult } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import {
  type Change,
  type DeadLetterChange,
  type Operator,
  writeChanges,
} from "./change.ts";
import { waitForCacheExpiry } from "./closed.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
} from "./dead-letter.ts";
import { decideDiscard, decideRestore } from "./discard-restore.ts";
import { DeadLetterNotFoundError, SentMeanwhileError } from "./errors.ts";
import { buildFilter } from "./read.ts";
import { prepareReplay } from "./replay.ts";
import { resolveByIds, resolveReplays } from "./resolve.ts";

/** The number of transactions that a step runs at the same time, for the dead letters that it changes one by one. */
const MAX_PARALLEL_TRANSACTIONS = 8;
/** Only dead letters with a body up to this size share a transaction, because it holds all their bodies in memory. */
const MAX_BATCHED_BODY_BYTES = 16_384;
const MAX_MESSAGE_LENGTH = 500;

type BulkStep = DeadLetterParams<"bulk">;
type Snapshot = BulkStep["letters"][number];
type Outcome = DeadLetterResult<"bulk">["outcomes"][number];

const buildSelectionFilter = (
  { service }: Archive,
  { filter, until }: DeadLetterParams<"count">,
): Filter<DeadLetter> => ({
  ...buildFilter({ ...filter, consumer: service }),
  ...(until !== undefined && { deadAt: { $lte: new Date(until) } }),
});

export async function countSelection(
  archive: Archive,
  params: DeadLetterParams<"count">,
): Promise<DeadLetterResult<"count">> {
  await resolveReplays(archive);
  const deadLetters = libraryCollection<DeadLetter>(archive.db, DEAD_LETTERS);
  return {
    count: await deadLetters.countDocuments(buildSelectionFilter(archive, params)),
  };
}

/**
 * Returns the next page of the dead letters that match the filter, oldest first. `after` is the previous page's cursor.
 */
export async function selectPage(
  archive: Archive,
  { after, limit = 1_000, ...params }: DeadLetterParams<"select">,
): Promise<DeadLetterResult<"select">> {
  if (!after) await resolveReplays(archive);
  const position = after ? parsePosition(after) : undefined;
  const afterPosition = position && {
    $or: [
      { deadAt: { $gt: position.deadAt } },
      { deadAt: position.deadAt, _id: { $gt: position.id } },
    ],
  };
  const docs = await libraryCollection<DeadLetter>(archive.db, DEAD_LETTERS)
    .find(
      { $and: [buildSelectionFilter(archive, params), afterPosition ?? {}] },
      { projection: { episode: 1, deadAt: 1 } },
    )
    .sort({ deadAt: 1, _id: 1 })
    .limit(limit)
    .toArray();
  const last = docs.length === limit ? docs.at(-1) : undefined;
  return {
    letters: docs.map(({ _id, episode }) => ({ id: _id, episode })),
    after: last ? `${last.deadAt.toISOString()}|${last._id}` : null,
  };
}

const parsePosition = (after: string): { deadAt: Date; id: string } => {
  const [isoTime = "", id = ""] = after.split("|");
  return { deadAt: new Date(isoTime), id };
};

/**
 * Returns each id with the current retry cycle (`episode`) of its dead letter. An unknown id gets null, and is reported
 * as refused when the bulk operation reaches it.
 */
export async function loadSnapshots(
  { db }: Archive,
  { ids }: DeadLetterParams<"freeze">,
): Promise<DeadLetterResult<"freeze">> {
  const docs = await libraryCollection<DeadLetter>(db, DEAD_LETTERS)
    .find({ _id: { $in: ids } }, { projection: { episode: 1 } })
    .toArray();
  const episodes = new Map(docs.map(({ _id, episode }) => [_id, episode]));
  return { letters: ids.map((id) => ({ id, episode: episodes.get(id) ?? null })) };
}

export async function loadStatuses(
  { db }: Archive,
  { ids }: DeadLetterParams<"statuses">,
): Promise<DeadLetterResult<"statuses">> {
  const docs = await libraryCollection<DeadLetter>(db, DEAD_LETTERS)
    .find({ _id: { $in: ids } }, { projection: { status: 1 } })
    .toArray();
  return { items: docs.map(({ _id, status }) => ({ id: _id, status })) };
}

export async function countByStatus(
  archive: Archive,
  { operationId, resolvedUpTo }: DeadLetterParams<"tally">,
): Promise<DeadLetterResult<"tally">> {
  await resolveReplays(archive);
  const deadLetters = libraryCollection<DeadLetter>(archive.db, DEAD_LETTERS);
  const countWithStatus = (status: DeadLetter["status"], limit?: number) =>
    deadLetters.countDocuments(
      { operationId, status, consumer: archive.service },
      limit ? { limit } : {},
    );
  // Count `replaying` first. A replay that ends between these queries is then counted twice at worst, but is not
  // missed.
  return {
    replaying: await countWithStatus("replaying"),
    open: await countWithStatus("open"),
    resolved: await countWithStatus("resolved", resolvedUpTo),
    discarded: await countWithStatus("discarded"),
  };
}

/**
 * Replays, discards or restores the dead letters of one step, and returns the outcome for each. The small dead letters
 * are changed in one transaction. The large ones get a transaction each, and so do all if that first transaction fails.
 * @throws if MongoDB is unavailable or a write keeps conflicting, so that the caller repeats the step
 */
export async function runBulkStep(
  archive: Archive,
  operator: Operator,
  step: BulkStep,
): Promise<DeadLetterResult<"bulk">> {
  await resolveByIds(
    archive,
    step.letters.map(({ id }) => id),
  );
  const outcomes = await changeInTransaction(archive, operator, step, {
    bytes: { $lte: MAX_BATCHED_BODY_BYTES },
  }).catch((error: unknown) =>
    isTransient(error) ? Promise.reject(error) : new Map<string, Outcome>(),
  );
  const remaining = step.letters.filter(({ id }) => !outcomes.has(id));
  const processRemaining = async (): Promise<void> => {
    for (let snapshot = remaining.shift(); snapshot; snapshot = remaining.shift()) {
      const { id } = snapshot;
      const outcome = await changeInTransaction(archive, operator, {
        ...step,
        letters: [snapshot],
      }).then(
        (singleOutcome) =>
          singleOutcome.get(id) ?? toRefusal(id, new DeadLetterNotFoundError(id)),
        (error: unknown) => toRefusal(id, error),
      );
      outcomes.set(id, outcome);
    }
  };
  await Promise.all(Array.from({ length: MAX_PARALLEL_TRANSACTIONS }, processRemaining));
  if (step.verb === "discard" && !step.dryRun) await waitForCacheExpiry();
  return { outcomes: step.letters.map(({ id }) => outcomes.get(id) as Outcome) };
}

/**
 * Changes the step's dead letters that match `filter` in one transaction. A dead letter that can't be changed, for
 * example because of its status, is skipped and gets the outcome `refused`.
 * @returns the outcomes by id, for the dead letters that were found or are already done
 */
function changeInTransaction(
  archive: Archive,
  { actorId, correlationId }: Operator,
  step: BulkStep,
  filter: Filter<DeadLetter> = {},
): Promise<Map<string, Outcome>> {
  const { backbone, service: consumer } = archive;
  const { operationId } = step;
  const ids = { $in: step.letters.map(({ id }) => id) };
  return backbone
    .store(consumer, { actorId, correlationId })
    .inTransaction(async (tx) => {
      // Skip the dead letters that this operation has already changed. An earlier run of the same step may have crashed
      // after its commit, or may still be running.
      const doneIds = await libraryCollection<AuditEntry>(tx, DEAD_LETTER_AUDIT).distinct(
        "deadLetterId",
        { deadLetterId: ids, "detail.operationId": operationId },
      );
      const outcomes = new Map((doneIds as string[]).map((id) => [id, toDone(id)]));
      const docs = await libraryCollection<DeadLetter>(tx, DEAD_LETTERS)
        .find({ ...filter, _id: ids, consumer })
        .toArray();
      const deadLetters = new Map(docs.map((deadLetter) => [deadLetter._id, deadLetter]));
      const changes: DeadLetterChange[] = [];
      for (const snapshot of step.letters) {
        const deadLetter = deadLetters.get(snapshot.id);
        if (!deadLetter || outcomes.has(snapshot.id)) continue;
        // Collect the outbox rows first, because a replay can still be rejected after its row was built.
        const rows: OutboxRow[] = [];
        const enqueue = (row: OutboxRow): void => void rows.push(row);
        const change = await decideChange(archive, step, snapshot, deadLetter, {
          enqueue,
        }).catch(
          (error: unknown) =>
            void outcomes.set(snapshot.id, toRefusal(snapshot.id, error)),
        );
        if (!change) continue;
        outcomes.set(snapshot.id, toDone(snapshot.id));
        if (step.dryRun) continue;
        changes.push({ deadLetter, ...withOperationId(change, step) });
        for (const row of rows) tx.enqueue(row);
      }
      await writeChanges(tx, actorId, changes);
      return outcomes;
    });
}

const withOperationId = (
  { set, step, detail }: Change,
  { operationId }: BulkStep,
): Change => ({
  set: { ...set, operationId },
  step,
  detail: { ...detail, operationId },
});

const toDone = (id: string): Outcome => ({
  id,
  outcome: "done",
  code: null,
  message: null,
});

/**
 * Converts an error into the outcome `refused`. Unexpected errors are converted too, so that they affect only this dead
 * letter.
 * @throws the error itself if it is an outage or a write conflict, which a later attempt can overcome
 */
function toRefusal(id: string, error: unknown): Outcome {
  if (isTransient(error)) throw error;
  const message = messageOfError(error).slice(0, MAX_MESSAGE_LENGTH);
  return { id, outcome: "refused", code: getErrorCode(error), message };
}

/**
 * Returns how the step's verb changes one dead letter. For a replay, it also enqueues the outbox row.
 * @throws an error that says why this dead letter can't be changed
 */
async function decideChange(
  archive: Archive,
  { verb, reason, newEventId, force }: BulkStep,
  { episode }: Snapshot,
  deadLetter: DeadLetter,
  tx: Pick<Tx, "enqueue">,
): Promise<Change> {
  if (verb === "discard") return decideDiscard(deadLetter, reason ?? "");
  if (verb === "restore") return decideRestore(deadLetter);
  const change = await prepareReplay(archive, deadLetter, tx, {
    ...(newEventId && { newEventId }),
    ...(force && { force }),
  });
  // A different retry cycle means that somebody else has replayed the dead letter since it was selected, so don't send
  // it again.
  if (deadLetter.episode !== episode) throw new SentMeanwhileError();
  return change;
}
