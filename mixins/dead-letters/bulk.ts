/**
 * Processes the part of a bulk operation that belongs to this service. A step may be repeated if its job has died:
 * letters with an audit entry of the operation are left unchanged and reported as done.
 */
import type { Filter } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import type { SessionCollection } from "../mongo/session-collection.ts";
import type { OutboxRow } from "../outbox/row.ts";
import { codeOf, isPassing, messageOfError } from "../util/errors/failure.ts";
import type { Archive } from "./archive-batch.ts";
import {
  type Change,
  changeLetter,
  type LetterChange,
  type Operator,
  type StepTx,
  writeChanges,
} from "./change.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
} from "./dead-letter.ts";
import { SentMeanwhileError } from "./errors.ts";
import type { Answer, Asked } from "./questions.ts";
import { find, matchOf } from "./read.ts";
import { resolveReplays, resolveThese } from "./resolve.ts";
import { discarded, replayed, restored } from "./steps.ts";

/** Number of simultaneous transactions in a step. */
const AT_A_TIME = 8;
/** Only letters up to this size share a transaction, which holds all of them in memory. */
const SMALL_BYTES = 16_384;
const MAX_MESSAGE = 500;

type Step = Asked<"bulk">;
type Frozen = Step["letters"][number];
type Outcome = Answer<"bulk">["outcomes"][number];

const untilOf = (
  { service }: Archive,
  { filter, until }: Asked<"count">,
): Filter<DeadLetter> => ({
  ...matchOf({ ...filter, consumer: service }),
  ...(until !== undefined && { deadAt: { $lte: new Date(until) } }),
});

export async function count(
  archive: Archive,
  params: Asked<"count">,
): Promise<Answer<"count">> {
  await resolveReplays(archive);
  const letters = ownCollection<DeadLetter>(archive.db, DEAD_LETTERS);
  return { count: await letters.countDocuments(untilOf(archive, params)) };
}

/** Returns a page of the matching letters, oldest first. */
export async function select(
  archive: Archive,
  { after, limit = 1_000, ...params }: Asked<"select">,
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
  { ids }: Asked<"freeze">,
): Promise<Answer<"freeze">> {
  const found = await ownCollection<DeadLetter>(db, DEAD_LETTERS)
    .find({ _id: { $in: ids } }, { projection: { episode: 1 } })
    .toArray();
  const episodes = new Map(found.map(({ _id, episode }) => [_id, episode]));
  return { letters: ids.map((id) => ({ id, episode: episodes.get(id) ?? null })) };
}

export async function statuses(
  { db }: Archive,
  { ids }: Asked<"statuses">,
): Promise<Answer<"statuses">> {
  const found = await ownCollection<DeadLetter>(db, DEAD_LETTERS)
    .find({ _id: { $in: ids } }, { projection: { status: 1 } })
    .toArray();
  return { items: found.map(({ _id, status }) => ({ id: _id, status })) };
}

export async function tally(
  archive: Archive,
  { operationId, resolvedUpTo }: Asked<"tally">,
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
 * Processes the letters together, and then each remaining one alone, so a refusal does not affect the others.
 * @throws on an outage, so that the step is repeated
 */
export async function bulk(
  archive: Archive,
  operator: Operator,
  step: Step,
): Promise<Answer<"bulk">> {
  const ids = step.letters.map(({ id }) => id);
  await resolveThese(archive, ids);
  const done = await together(archive, operator, step).catch((error: unknown) => {
    if (isPassing(error)) throw error;
    return new Set<string>();
  });
  const outcomes: Outcome[] = new Array(ids.length);
  let next = 0;
  const work = async (): Promise<void> => {
    for (let at = next++; at < ids.length; at = next++) {
      const frozen = step.letters[at] as Frozen;
      outcomes[at] = done.has(frozen.id)
        ? doneOf(frozen)
        : await outcomeOf(archive, operator, step, frozen);
    }
  };
  await Promise.all(Array.from({ length: AT_A_TIME }, work));
  // A step considered dead may still have been running. What it has changed is not a refusal.
  const refused = outcomes
    .filter(({ outcome }) => outcome === "refused")
    .map(({ id }) => id);
  const audit = ownCollection<AuditEntry>(archive.db, DEAD_LETTER_AUDIT);
  const late = await doneAmong(audit, step.operationId, refused);
  return { outcomes: outcomes.map((one) => (late.has(one.id) ? doneOf(one) : one)) };
}

/** Changes all small letters that are not refused in one transaction. @returns the ids that are done by now */
function together(
  archive: Archive,
  { actorId, correlationId }: Operator,
  step: Step,
): Promise<Set<string>> {
  const frozen = new Map(step.letters.map((one) => [one.id, one]));
  const ids = [...frozen.keys()];
  const store = archive.backbone.store(archive.service, { actorId, correlationId });
  return store.inTransaction(async (tx) => {
    const done = await doneAmong(
      ownCollection<AuditEntry>(tx, DEAD_LETTER_AUDIT),
      step.operationId,
      ids,
    );
    const letters = await ownCollection<DeadLetter>(tx, DEAD_LETTERS)
      .find({
        _id: { $in: ids.filter((id) => !done.has(id)) },
        consumer: archive.service,
        bytes: { $lte: SMALL_BYTES },
      })
      .toArray();
    letters.sort((a, b) => ids.indexOf(a._id) - ids.indexOf(b._id));
    const changes: LetterChange[] = [];
    for (const letter of letters) {
      // A letter can still be refused after its row was made.
      const rows: OutboxRow[] = [];
      const change = await changeOf(
        archive,
        step,
        frozen.get(letter._id) as Frozen,
        letter,
        { enqueue: (row) => void rows.push(row) },
      ).catch(() => null);
      if (!change) continue;
      done.add(letter._id);
      if (step.dryRun) continue;
      changes.push({ letter, ...marked(change, step) });
      for (const row of rows) tx.enqueue(row);
    }
    await writeChanges(tx, actorId, changes);
    return done;
  });
}

const marked = ({ set, step, detail }: Change, { operationId }: Step): Change => ({
  set: { ...set, operationId },
  step,
  detail: { ...detail, operationId },
});

const doneOf = ({ id }: Pick<Outcome, "id">): Outcome => ({
  id,
  outcome: "done",
  code: null,
  message: null,
});
const entryOf = (operationId: string) => ({ "detail.operationId": operationId });

async function doneAmong(
  audit: Pick<SessionCollection<AuditEntry>, "find">,
  operationId: string,
  ids: string[],
): Promise<Set<string>> {
  if (ids.length === 0) return new Set();
  const entries = await audit
    .find(
      { deadLetterId: { $in: ids }, ...entryOf(operationId) },
      { projection: { deadLetterId: 1 } },
    )
    .toArray();
  return new Set(entries.map(({ deadLetterId }) => deadLetterId));
}

async function outcomeOf(
  archive: Archive,
  operator: Operator,
  step: Step,
  frozen: Frozen,
): Promise<Outcome> {
  const { id } = frozen;
  try {
    // Check first without a transaction, because most letters of a large selection may be refused.
    await changeOf(archive, step, frozen, await find(archive, id), { enqueue: () => {} });
    if (!step.dryRun)
      await changeLetter(archive, operator, id, (letter, tx) =>
        onceOf(archive, step, frozen, letter, tx),
      );
    return doneOf(frozen);
  } catch (error) {
    if (isPassing(error)) throw error;
    // An unexpected error also affects only this letter.
    return {
      id,
      outcome: "refused",
      code: codeOf(error),
      message: messageOfError(error).slice(0, MAX_MESSAGE),
    };
  }
}

/** The calling job may have died while its successor processes the same letter. */
async function onceOf(
  archive: Archive,
  step: Step,
  frozen: Frozen,
  letter: DeadLetter,
  tx: StepTx,
): Promise<Change | null> {
  const { operationId } = step;
  const own = { deadLetterId: letter._id, ...entryOf(operationId) };
  const done = await ownCollection<AuditEntry>(tx, DEAD_LETTER_AUDIT).findOne(own, {
    projection: { _id: 1 },
  });
  if (done) return null;
  return marked(await changeOf(archive, step, frozen, letter, tx), step);
}

/** @throws the reason why the step is refused */
async function changeOf(
  archive: Archive,
  { verb, reason, newEventId, force }: Step,
  { episode }: Frozen,
  letter: DeadLetter,
  tx: Pick<StepTx, "enqueue">,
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
