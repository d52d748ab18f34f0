/**
 * The stored documents of bulk operations. An operation has one document, and the list of its dead letters is stored in
 * separate documents of up to 100 entries, called chunks. So neither a document nor the memory use grows with the
 * selection.
 */
import type { Db } from "mongodb";
import { libraryCollection } from "../../../base/mongo/library-collection.ts";
import { makeIndexes } from "../../../base/mongo/make-indexes.ts";
import type { DeadLetterResult } from "../../../dead-letters/action-schemas.ts";
import { MAX_STEP_SIZE } from "../../../dead-letters/bulk-action-schemas.ts";
import type { CautiousReplay } from "./cautious-replay.ts";
import { BulkNotFoundError } from "./errors.ts";
import type { Selection, Verb } from "./schemas.ts";
import type { BulkStatus } from "./states.ts";

export const OPERATIONS = "bulk_operations";
export const CHUNKS = "bulk_chunks";

/** How long operations and their chunks are kept. The audit log of the dead letters is kept permanently. */
const RETENTION_DAYS = 180;

/** The progress of a bulk operation in one of the services whose dead letters it changes. */
export interface ServiceProgress {
  service: string;
  /** The ids of this service's dead letters if the operator has listed ids, or null if they have given a filter. */
  ids: string[] | null;
  expected: number;
  selected: number;
  done: number;
  refused: number;
  /**
   * Whether more of this service's dead letters remain to be selected. `after` is the cursor from which the selection
   * continues.
   */
  selecting: boolean;
  after: string | null;
  /** Set while the service is unavailable: since when, the last error's message, and when to call it again. */
  away: { since: Date; message: string; askAt: Date } | null;
}

export interface Refusal {
  code: string;
  count: number;
  examples: { id: string; message: string }[];
}

export interface BulkDoc {
  _id: string;
  version: number;
  createdAt: Date;
  updatedAt: Date;
  verb: Verb;
  status: BulkStatus;
  filter: NonNullable<Selection["filter"]> | null;
  limit: number | null;
  /** Dead letters that were archived after this time are not selected. */
  until: Date;
  reason: string | null;
  dryRun: boolean;
  newEventId: boolean;
  force: boolean;
  /**
   * The options and the state of a cautious replay, which tries a few dead letters first, limits its rate, or pauses
   * after failures. It is absent for other operations.
   */
  stage?: CautiousReplay;
  /**
   * A fencing number (0 if absent). Resuming or stopping a paused operation increases it. The operation's background
   * jobs that were scheduled with a lower number then can't write any more.
   */
  run?: number;
  /** The operation's progress in each service whose dead letters it changes. */
  shares: ServiceProgress[];
  /** The services that did not respond when the operation started. None of their dead letters are selected. */
  unavailable: string[];
  refusals: Refusal[];
  /** The number of chunks that the selection has written so far. It is used to number the next chunk. */
  chunks: number;
  startedBy: string;
  /** Who has paused the operation. It is null or absent if no pause is in force. */
  pausedBy?: string | null;
  stoppedBy: string | null;
  note: string | null;
  endedAt: Date | null;
}

export interface ChunkItem {
  id: string;
  /** The dead letter's retry cycle at the time of its selection. A new cycle begins with each replay. */
  episode: number | null;
  outcome: "waiting" | "done" | "refused";
  code: string | null;
  message: string | null;
}

export interface ChunkDoc {
  /** `{operation id}/{number}`, so the chunks sort in the order in which their dead letters were selected. */
  _id: string;
  operationId: string;
  service: string;
  /**
   * A chunk is `begun` from just before its service is called until the outcomes are stored. In that state, its dead
   * letters may or may not have been changed.
   */
  state: "waiting" | "begun" | "done";
  /**
   * Set in a cautious replay after a dry run has removed from this chunk the dead letters that would be refused. The
   * few dead letters that are replayed first as a trial (`canary`) can then really be sent.
   */
  isSifted?: true;
  letters: ChunkItem[];
  createdAt: Date;
}

export async function ensureBulkIndexes(db: Db): Promise<void> {
  const expireAfterSeconds = RETENTION_DAYS * 24 * 3600;
  const ttlIndex = { key: { createdAt: 1 as const }, expireAfterSeconds };
  await makeIndexes(libraryCollection(db, OPERATIONS), [ttlIndex]);
  await makeIndexes(libraryCollection(db, CHUNKS), [
    { key: { operationId: 1, state: 1, _id: 1 } },
    ttlIndex,
  ]);
}

/**
 * Splits one page of selected dead letters into chunk documents, which are numbered after the operation's existing
 * chunks.
 */
export function buildChunks(
  { _id, chunks }: Pick<BulkDoc, "_id" | "chunks">,
  service: string,
  deadLetters: DeadLetterResult<"select">["letters"],
  now: Date,
): ChunkDoc[] {
  const count = Math.ceil(deadLetters.length / MAX_STEP_SIZE);
  return Array.from({ length: count }, (_, index) => ({
    _id: `${_id}/${String(chunks + index).padStart(8, "0")}`,
    operationId: _id,
    service,
    state: "waiting",
    letters: deadLetters
      .slice(index * MAX_STEP_SIZE, (index + 1) * MAX_STEP_SIZE)
      .map((deadLetter) => ({
        ...deadLetter,
        outcome: "waiting",
        code: null,
        message: null,
      })),
    createdAt: now,
  }));
}

/**
 * Loads a bulk operation.
 * @throws BulkNotFoundError if there is none with this id
 */
export async function findBulk(db: Db, id: string): Promise<BulkDoc> {
  const operation = await libraryCollection<BulkDoc>(db, OPERATIONS).findOne({ _id: id });
  if (!operation) throw new BulkNotFoundError(id);
  return operation;
}
