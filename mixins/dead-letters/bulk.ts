/**
 * Processes the part of a bulk operation that belongs to this service. A step may be repeated if its job has died:
 * letters with an audit entry of the operation are left unchanged and reported as done.
 */
import type { Filter } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import type { OutboxRow } from "../outbox/row.ts";
import type { Tx } from "../outbox/tx.ts";
import { codeOf, isTransient, messageOfError } from "../util/errors/failure.ts";
import type { Answer, DeadLetterParams } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import { type Change, type LetterChange, type Operator, writeChanges } from "./change.ts";
import { outlastLooks } from "./closed.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
} from "./dead-letter.ts";
import { DeadLetterNotFoundError, SentMeanwhileError } from "./errors.ts";
import { matchOf } from "./read.ts";
import { replayed } from "./replay.ts";
import { resolveReplays, resolveThese } from "./resolve.ts";
import { discarded, restored } from "./steps.ts";

/** Number of simultaneous transactions in a step. */
const AT_A_TIME = 8;
/** Only letters up to this size share a transaction, which holds all of them in memory. */
const SMALL_BYTES = 16_384;
const MAX_MESSAGE = 500;

type Step = DeadLetterParams<"bulk">;
type Frozen = Step["letters"][number];
type Outcome = Answer<"bulk">["outcomes"][number];

const untilOf = (
  { service }: Archive,
  { filter, until }: DeadLetterParams<"count">,
): Filter<DeadLetter> => ({
  ...matchOf({ ...filter, consumer: service }),
  ...(until !== undefined && { deadAt: { $lte: new Date(until) } }),
});

export async function count(
  archive: Archive,
  params: DeadLetterParams<"count">,
): Promise<Answer<"count">> {
  await resolveReplays(archive);
  const letters = ownCollection<DeadLetter>(archive.db, DEAD_LETTERS);
  return { count: await letters.countDocuments(untilOf(archive, params)) };
}

/** Returns a page of the matching letters, oldest first. */
export async function select(
  archive: Archive,
  { after, limit = 1_000, ...params }: DeadLetterParams<"select">,
): Promise<Answer<"select">> {
  if (!after) await resolveReplays(archive);
  const place = after ? placeOf(after) : undefined;
  const beyond = place && {
    $or: [{ deadAt: { $gt: place.at } }, { deadAt: place.at, _id: { $gt: place.id } }],
  };
  const found = await ownCollection<DeadLetter>(archive.db, DEAD_LETTERS)
    .find(
      { $and: [untilOf(archive, params), beyond ?? {}] },
      { projection: { episode: 1, deadAt: 1 } },
    )
    .sort({ deadAt: 1, _id: 1 })
    .limit(limit)
    .toArray();
  const last = found.length === limit ? found.at(-1) : undefined;
  return {
    letters: found.map(({ _id, episode }) => ({ id: _id, episode })),
    after: last ? `${last.deadAt.toISOString()}|${last._id}` : null,
  };
}

const placeOf = (after: string): { at: Date; id: string } => {
  const [at = "", id = ""] = after.split("|");
  return { at: new Date(at), id };
};

/** Ids without a letter keep their place, and are refused when they are processed. */
export async function freeze(
  { db }: Archive,
  { ids }: DeadLetterParams<"freeze">,
): Promise<Answer<"freeze">> {
  const found = await ownCollection<DeadLetter>(db, DEAD_LETTERS)
    .find({ _id: { $in: ids } }, { projection: { episode: 1 } })
    .toArray();
  const episodes = new Map(found.map(({ _id, episode }) => [_id, episode]));
  return { letters: ids.map((id) => ({ id, episode: episodes.get(id) ?? null })) };
}

export async function statuses(
  { db }: Archive,
  { ids }: DeadLetterParams<"statuses">,
): Promise<Answer<"statuses">> {
  const found = await ownCollection<DeadLetter>(db, DEAD_LETTERS)
    .find({ _id: { $in: ids } }, { projection: { status: 1 } })
    .toArray();
  return { items: found.map(({ _id, status }) => ({ id: _id, status })) };
}

export async function tally(
  archive: Archive,
  { operationId, resolvedUpTo }: DeadLetterParams<"tally">,
): Promise<Answer<"tally">> {
  await resolveReplays(archive);
  const letters = ownCollection<DeadLetter>(archive.db, DEAD_LETTERS);
  const countOf = (status: DeadLetter["status"], limit?: number) =>
    letters.countDocuments(
      { operationId, status, consumer: archive.service },
      limit ? { limit } : {},
    );
  // In this order, a letter that gets its result meanwhile is not missed.
  return {
    replaying: await countOf("replaying"),
    open: await countOf("open"),
    resolved: await countOf("resolved", resolvedUpTo),
    discarded: await countOf("discarded"),
  };
}

/**
 * Processes the small letters together, and then each remaining one alone.
 * @throws on an outage, so that the step is repeated
 */
export async function bulk(
  archive: Archive,
  operator: Operator,
  step: Step,
): Promise<Answer<"bulk">> {
  await resolveThese(
    archive,
    step.letters.map(({ id }) => id),
  );
  const outcomes = await changeAll(archive, operator, step, {
    bytes: { $lte: SMALL_BYTES },
  }).catch((error: unknown) =>
    isTransient(error) ? Promise.reject(error) : new Map<string, Outcome>(),
  );
  const left = step.letters.filter(({ id }) => !outcomes.has(id));
  const work = async (): Promise<void> => {
    for (let one = left.shift(); one; one = left.shift()) {
      const { id } = one;
      const outcome = await changeAll(archive, operator, {
        ...step,
        letters: [one],
      }).then(
        (changed) => changed.get(id) ?? toRefusal(id, new DeadLetterNotFoundError(id)),
        (error: unknown) => toRefusal(id, error),
      );
      outcomes.set(id, outcome);
    }
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, work));
  if (step.verb === "discard" && !step.dryRun) await outlastLooks();
  return { outcomes: step.letters.map(({ id }) => outcomes.get(id) as Outcome) };
}

/** Changes the letters that are not refused in one transaction. @returns the outcomes of those that it has found */
function changeAll(
  archive: Archive,
  { actorId, correlationId }: Operator,
  step: Step,
  filter: Filter<DeadLetter> = {},
): Promise<Map<string, Outcome>> {
  const { backbone, service: consumer } = archive;
  const { operationId } = step;
  const ids = { $in: step.letters.map(({ id }) => id) };
  return backbone
    .store(consumer, { actorId, correlationId })
    .inTransaction(async (tx) => {
      // The calling job may have died while its successor processes the same letters.
      const done = await ownCollection<AuditEntry>(tx, DEAD_LETTER_AUDIT).distinct(
        "deadLetterId",
        { deadLetterId: ids, "detail.operationId": operationId },
      );
      const outcomes = new Map((done as string[]).map((id) => [id, toDone(id)]));
      const found = await ownCollection<DeadLetter>(tx, DEAD_LETTERS)
        .find({ ...filter, _id: ids, consumer })
        .toArray();
      const letters = new Map(found.map((letter) => [letter._id, letter]));
      const changes: LetterChange[] = [];
      for (const frozen of step.letters) {
        const letter = letters.get(frozen.id);
        if (!letter || outcomes.has(frozen.id)) continue;
        // A letter can still be refused after its row was made.
        const rows: OutboxRow[] = [];
        const enqueue = (row: OutboxRow): void => void rows.push(row);
        const change = await changeOf(archive, step, frozen, letter, { enqueue }).catch(
          (error: unknown) => void outcomes.set(frozen.id, toRefusal(frozen.id, error)),
        );
        if (!change) continue;
        outcomes.set(frozen.id, toDone(frozen.id));
        if (step.dryRun) continue;
        changes.push({ letter, ...marked(change, step) });
        for (const row of rows) tx.enqueue(row);
      }
      await writeChanges(tx, actorId, changes);
      return outcomes;
    });
}

const marked = ({ set, step, detail }: Change, { operationId }: Step): Change => ({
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

/** An unexpected error also affects only this letter. @throws an outage */
function toRefusal(id: string, error: unknown): Outcome {
  if (isTransient(error)) throw error;
  const message = messageOfError(error).slice(0, MAX_MESSAGE);
  return { id, outcome: "refused", code: codeOf(error), message };
}

/** @throws the reason why the step is refused */
async function changeOf(
  archive: Archive,
  { verb, reason, newEventId, force }: Step,
  { episode }: Frozen,
  letter: DeadLetter,
  tx: Pick<Tx, "enqueue">,
): Promise<Change> {
  if (verb === "discard") return discarded(letter, reason ?? "");
  if (verb === "restore") return restored(letter);
  const change = await replayed(archive, letter, tx, {
    ...(newEventId && { newEventId }),
    ...(force && { force }),
  });
  // If two operations selected the same letter, the later one does not send it again.
  if (letter.episode !== episode) throw new SentMeanwhileError();
  return change;
}
