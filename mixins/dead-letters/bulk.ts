/**
 * Does one service's part of a bulk operation, which replays, discards or restores many dead letters. A step of the
 * operation is repeated if its job has crashed. So a dead letter that already has an audit entry of this operation is
 * left unchanged, and is reported as done.
 */
import type { Filter } from "mongodb";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import {
  getErrorCode,
  isTransient,
  messageOfError,
} from "../base/util/errors/failure.ts";
import type { OutboxRow } from "../outbox/row.ts";
import type { Tx } from "../outbox/tx.ts";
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

/** The maximum number of concurrent transactions for the dead letters that a bulk operation must change one by one. */
const MAX_PARALLEL_TRANSACTIONS = 8;
/** Only dead letters with a body up to this size share a transaction, because it holds all their bodies in memory. */
const MAX_BATCHED_BODY_BYTES = 16_384;
const MAX_MESSAGE_LENGTH = 500;

type BulkChunk = DeadLetterParams<"bulk">;
type Snapshot = BulkChunk["letters"][number];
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
  { after: afterCursor, limit = 1_000, ...params }: DeadLetterParams<"select">,
): Promise<DeadLetterResult<"select">> {
  if (!afterCursor) await resolveReplays(archive);
  const position = afterCursor ? parsePosition(afterCursor) : undefined;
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

const parsePosition = (afterCursor: string): { deadAt: Date; id: string } => {
  const [isoTime = "", id = ""] = afterCursor.split("|");
  return { deadAt: new Date(isoTime), id };
};

/**
 * Returns each id with its dead letter's current `episode`, a number that increases with every replay. An unknown id
 * gets null, and is reported as refused when the bulk operation reaches it.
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
  // Count `replaying` first. If a replay ends between these queries, its dead letter moves to `open` or `resolved`. In
  // this order it may be counted twice, but it can't be missed.
  return {
    replaying: await countWithStatus("replaying"),
    open: await countWithStatus("open"),
    resolved: await countWithStatus("resolved", resolvedUpTo),
    discarded: await countWithStatus("discarded"),
  };
}

/**
 * Replays, discards or restores one chunk of a bulk operation's dead letters, and returns the outcome for each. Those
 * with a small body share one transaction. The others get a transaction each, and so do the small ones if their shared
 * transaction fails.
 * @throws if MongoDB is unavailable or a write keeps conflicting, so that the caller repeats the chunk
 */
export async function runBulkStep(
  archive: Archive,
  operator: Operator,
  chunk: BulkChunk,
): Promise<DeadLetterResult<"bulk">> {
  await resolveByIds(
    archive,
    chunk.letters.map(({ id }) => id),
  );
  const outcomes = await changeInTransaction(archive, operator, chunk, {
    bytes: { $lte: MAX_BATCHED_BODY_BYTES },
  }).catch((error: unknown) =>
    isTransient(error) ? Promise.reject(error) : new Map<string, Outcome>(),
  );
  const remainingSnapshots = chunk.letters.filter(({ id }) => !outcomes.has(id));
  const processRemaining = async (): Promise<void> => {
    for (
      let snapshot = remainingSnapshots.shift();
      snapshot;
      snapshot = remainingSnapshots.shift()
    ) {
      const { id } = snapshot;
      const outcome = await changeInTransaction(archive, operator, {
        ...chunk,
        letters: [snapshot],
      }).then(
        (singleOutcome) =>
          singleOutcome.get(id) ?? toRefusedOutcome(id, new DeadLetterNotFoundError(id)),
        (error: unknown) => toRefusedOutcome(id, error),
      );
      outcomes.set(id, outcome);
    }
  };
  await Promise.all(Array.from({ length: MAX_PARALLEL_TRANSACTIONS }, processRemaining));
  if (chunk.verb === "discard" && !chunk.dryRun) await waitForCacheExpiry();
  return { outcomes: chunk.letters.map(({ id }) => outcomes.get(id) as Outcome) };
}

/**
 * Replays, discards or restores the chunk's dead letters that match `filter`, in one transaction. A dead letter that
 * can't be changed, for example because of its status, is skipped and gets the outcome `refused`.
 * @returns the outcomes by id, for the dead letters that were found or that this bulk operation has already changed
 */
function changeInTransaction(
  archive: Archive,
  { actorId, correlationId }: Operator,
  chunk: BulkChunk,
  filter: Filter<DeadLetter> = {},
): Promise<Map<string, Outcome>> {
  const { backbone, service: consumer } = archive;
  const { operationId } = chunk;
  const ids = { $in: chunk.letters.map(({ id }) => id) };
  return backbone
    .store(consumer, { actorId, correlationId })
    .inTransaction(async (tx) => {
      // Skip the dead letters whose audit log shows that this bulk operation has already changed them. An earlier
      // attempt at the same chunk may have crashed after its commit, or may still be running.
      const doneIds = await libraryCollection<AuditEntry>(tx, DEAD_LETTER_AUDIT).distinct(
        "deadLetterId",
        { deadLetterId: ids, "detail.operationId": operationId },
      );
      const outcomes = new Map(
        (doneIds as string[]).map((id) => [id, toDoneOutcome(id)]),
      );
      const docs = await libraryCollection<DeadLetter>(tx, DEAD_LETTERS)
        .find({ ...filter, _id: ids, consumer })
        .toArray();
      const deadLetters = new Map(docs.map((deadLetter) => [deadLetter._id, deadLetter]));
      const changes: DeadLetterChange[] = [];
      for (const snapshot of chunk.letters) {
        const deadLetter = deadLetters.get(snapshot.id);
        if (!deadLetter || outcomes.has(snapshot.id)) continue;
        // Keep a replay's outbox row in a local list at first, because `decideChange` can still reject the replay after
        // it has enqueued the row.
        const rows: OutboxRow[] = [];
        const enqueue = (row: OutboxRow): void => void rows.push(row);
        const change = await decideChange(archive, chunk, snapshot, deadLetter, {
          enqueue,
        }).catch(
          (error: unknown) =>
            void outcomes.set(snapshot.id, toRefusedOutcome(snapshot.id, error)),
        );
        if (!change) continue;
        outcomes.set(snapshot.id, toDoneOutcome(snapshot.id));
        if (chunk.dryRun) continue;
        changes.push({ deadLetter, ...withOperationId(change, chunk) });
        for (const row of rows) tx.enqueue(row);
      }
      await writeChanges(tx, actorId, changes);
      return outcomes;
    });
}

const withOperationId = (
  { set, step, detail }: Change,
  { operationId }: BulkChunk,
): Change => ({
  set: { ...set, operationId },
  step,
  detail: { ...detail, operationId },
});

const toDoneOutcome = (id: string): Outcome => ({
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
function toRefusedOutcome(id: string, error: unknown): Outcome {
  if (isTransient(error)) throw error;
  const message = messageOfError(error).slice(0, MAX_MESSAGE_LENGTH);
  return { id, outcome: "refused", code: getErrorCode(error), message };
}

/**
 * Returns the change that replays, discards or restores one dead letter, depending on `verb`. For a replay, it also
 * enqueues the outbox row that sends the event again.
 * @throws an error that says why this dead letter can't be changed
 */
async function decideChange(
  archive: Archive,
  { verb, reason, newEventId, force }: BulkChunk,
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
  // `episode` increases with every replay. If it has changed since the dead letter was selected, somebody else has
  // replayed it, so don't send it again.
  if (deadLetter.episode !== episode) throw new SentMeanwhileError();
  return change;
}
