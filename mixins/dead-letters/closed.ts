/**
 * An event whose dead letter was compensated or discarded has ended, and a copy of it is dropped. Another payload under the same
 * id is the sender's correction. It runs, unless a compensation has undone the event: then an operator decides.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ClientSession, Db, Filter } from "mongodb";
import type { Registry } from "../contracts/registry.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { bookkeeping } from "../util/errors/failure.ts";
import { newId } from "../util/values/ids.ts";
import { compareBody } from "./compare-body.ts";
import {
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
} from "./dead-letter.ts";
import { EventClosedError } from "./errors.ts";

/** For this many milliseconds, a consumer relies on having found no letters, unless its handler compensates. */
const EMPTY_MS = 250;

export class LetterClosed extends Error {
  readonly letter: DeadLetter;
  constructor(letter: DeadLetter) {
    super("The event's dead letter was compensated or discarded.");
    this.letter = letter;
  }
}

interface Copy {
  readonly eventId: string;
  readonly episode: number;
  readonly isCompensated: boolean;
  readonly content?: Buffer | undefined;
}

const looks = new WeakMap<
  Db,
  { consumer: string; at: number; isEmpty: Promise<boolean> }
>();

/** Await it after a discard's commit. From then on, no node relies on a look from before the letter existed. */
export const outlastLooks = (): Promise<void> => delay(EMPTY_MS);

/** Call it while the inbox entries are claimed, which holds up a compensation. @throws LetterClosed, EventClosedError */
export async function refuseClosed(
  db: Db,
  consumer: string,
  copies: readonly Copy[],
  registry?: Registry,
): Promise<void> {
  if (copies.length === 0) return;
  if (!copies.some((one) => one.isCompensated) && (await isEmpty(db, consumer))) return;
  const ids = { $in: copies.map(({ eventId }) => eventId) };
  const found = find(db, { consumer, $or: [{ eventId: ids }, { replayedAs: ids }] });
  const letters = await bookkeeping("Reading the dead letters", found.toArray());
  for (const letter of letters)
    for (const copy of copies)
      if (isClosedTo(copy, letter))
        await refuseUnlessCorrected(db, letter, copy, registry);
}

async function refuseUnlessCorrected(
  db: Db,
  letter: DeadLetter,
  { content }: Copy,
  registry?: Registry,
): Promise<void> {
  const likeness = content ? await compareBody(db, letter, content, registry) : "equal";
  if (likeness === "equal") throw new LetterClosed(letter);
  if (likeness === "unknown" || letter.compensatedAt) throw new EventClosedError();
}

/** Records in the letter's audit that a copy was dropped. */
export async function recordDropped(
  db: Db,
  letter: DeadLetter,
  at: Date,
  session?: ClientSession,
): Promise<void> {
  const { _id: deadLetterId, consumer, eventId, status } = letter;
  await ownCollection<AuditEntry>(db, DEAD_LETTER_AUDIT).insertOne(
    {
      _id: newId(),
      deadLetterId,
      consumer,
      eventId,
      at,
      step: "dropped",
      actorId: `system:${consumer}`,
      detail: { because: status === "discarded" ? status : "compensated" },
    },
    { ...(session && { session }) },
  );
}

function isClosedTo({ eventId, episode }: Copy, letter: DeadLetter): boolean {
  const { status, compensatedAt, replayedAs } = letter;
  const isReplay = status === "replaying" && episode >= letter.episode;
  const isClosed = status === "discarded" || compensatedAt !== undefined;
  return isClosed && !isReplay && [letter.eventId, ...replayedAs].includes(eventId);
}

function isEmpty(db: Db, consumer: string): Promise<boolean> {
  const [last, at] = [looks.get(db), performance.now()];
  if (last?.consumer === consumer && at - last.at < EMPTY_MS) return last.isEmpty;
  const isEmpty = find(db, {
    consumer,
    status: { $in: ["open", "replaying", "discarded"] },
  })
    .project({ _id: 1 })
    .limit(1)
    .toArray()
    .then(
      ({ length }) => length === 0,
      () => false,
    );
  looks.set(db, { consumer, at, isEmpty });
  return isEmpty;
}

/** A commit counts before the majority has it, because it no longer conflicts with the claim by then. */
const find = (db: Db, filter: Filter<DeadLetter>) =>
  ownCollection<DeadLetter>(db, DEAD_LETTERS).find(filter, { readConcern: "local" });
