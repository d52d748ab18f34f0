/**
 * Bulk operations have one document each, and their letters are stored in chunks, so that documents and memory do not
 * grow with the selection.
 */
import type { Db } from "mongodb";
import type { Answer } from "../../dead-letters/action-schemas.ts";
import { MOST_IN_STEP } from "../../dead-letters/bulk-action-schemas.ts";
import { makeIndexes } from "../../mongo/make-indexes.ts";
import { ownCollection } from "../../mongo/own-collection.ts";
import { BulkNotFoundError } from "./errors.ts";
import type { Selection, Verb } from "./schemas.ts";
import type { Stage } from "./stage.ts";
import type { BulkStatus } from "./states.ts";

export const OPERATIONS = "bulk_operations";
export const CHUNKS = "bulk_chunks";

/** Retention period of both. The audit of the letters is kept for good. */
const KEPT_DAYS = 180;

/** The part of one service. */
export interface Share {
  service: string;
  /** Ids of the letters, if no filter was used. */
  ids: string[] | null;
  expected: number;
  selected: number;
  done: number;
  refused: number;
  /** The selection is incomplete; `after` is its position. */
  selecting: boolean;
  after: string | null;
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
  /** Letters that died later are not selected. */
  until: Date;
  reason: string | null;
  dryRun: boolean;
  newEventId: boolean;
  force: boolean;
  /** Options of a cautious replay. */
  stage?: Stage;
  /** Fencing number, increased by resuming and stopping, so that earlier steps can't write any more. Absent: 0. */
  run?: number;
  shares: Share[];
  /** Services that did not answer at the start, so none of their letters are selected. */
  unavailable: string[];
  refusals: Refusal[];
  /** Number of chunks written so far. */
  chunks: number;
  startedBy: string;
  /** Who paused it. Absent: it was never paused. */
  pausedBy?: string | null;
  stoppedBy: string | null;
  note: string | null;
  endedAt: Date | null;
}

export interface ChunkLetter {
  id: string;
  episode: number | null;
  outcome: "waiting" | "done" | "refused";
  code: string | null;
  message: string | null;
}

export interface ChunkDoc {
  /** `{operation}/{number}`, which sorts by selection order. */
  _id: string;
  operationId: string;
  service: string;
  /** `begun`: its letters may have been changed. */
  state: "waiting" | "begun" | "done";
  /** For cautious replays: letters that their owner would refuse were removed, so that the canary is really sent. */
  isSifted?: true;
  letters: ChunkLetter[];
  createdAt: Date;
}

export async function ensureBulkIndexes(db: Db): Promise<void> {
  const expireAfterSeconds = KEPT_DAYS * 24 * 3600;
  const life = { key: { createdAt: 1 as const }, expireAfterSeconds };
  await makeIndexes(ownCollection(db, OPERATIONS), [life]);
  await makeIndexes(ownCollection(db, CHUNKS), [
    { key: { operationId: 1, state: 1, _id: 1 } },
    life,
  ]);
}

/** Splits a page of the selection into chunks with consecutive numbers. */
export function chunksOf(
  { _id, chunks }: Pick<BulkDoc, "_id" | "chunks">,
  service: string,
  letters: Answer<"select">["letters"],
  now: Date,
): ChunkDoc[] {
  const count = Math.ceil(letters.length / MOST_IN_STEP);
  return Array.from({ length: count }, (_, at) => ({
    _id: `${_id}/${String(chunks + at).padStart(8, "0")}`,
    operationId: _id,
    service,
    state: "waiting",
    letters: letters
      .slice(at * MOST_IN_STEP, (at + 1) * MOST_IN_STEP)
      .map((letter) => ({ ...letter, outcome: "waiting", code: null, message: null })),
    createdAt: now,
  }));
}

/** @throws BulkNotFoundError */
export async function findBulk(db: Db, id: string): Promise<BulkDoc> {
  const operation = await ownCollection<BulkDoc>(db, OPERATIONS).findOne({ _id: id });
  if (!operation) throw new BulkNotFoundError(id);
  return operation;
}
