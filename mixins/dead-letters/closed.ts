/** An event whose dead letter was compensated or discarded has ended. Only an operator's replay runs it again, and no copy. */
import { setTimeout as delay } from "node:timers/promises";
import type { Db, Filter } from "mongodb";
import { ownCollection } from "../mongo/own-collection.ts";
import { bookkeeping } from "../util/errors/failure.ts";
import { DEAD_LETTERS, type DeadLetter } from "./dead-letter.ts";

/** For this many milliseconds, a consumer relies on having found no letters, unless its handler compensates. */
const EMPTY_MS = 250;

export class LetterClosed extends Error {}

interface Copy {
  readonly eventId: string;
  readonly episode: number;
  readonly isCompensated: boolean;
}

const looks = new WeakMap<
  Db,
  { consumer: string; at: number; isEmpty: Promise<boolean> }
>();

/** Await it after a discard's commit. From then on, no node relies on a look from before the letter existed. */
export const outlastLooks = (): Promise<void> => delay(EMPTY_MS);

/** Call it while the inbox entries are claimed, which holds up a compensation. @throws LetterClosed */
export async function refuseClosed(
  db: Db,
  consumer: string,
  copies: readonly Copy[],
): Promise<void> {
  if (copies.length === 0) return;
  if (!copies.some((one) => one.isCompensated) && (await isEmpty(db, consumer))) return;
  const ids = { $in: copies.map(({ eventId }) => eventId) };
  const found = find(db, { consumer, $or: [{ eventId: ids }, { replayedAs: ids }] });
  const letters = await bookkeeping("Reading the dead letters", found.toArray());
  if (letters.some((letter) => copies.some((copy) => isClosedTo(copy, letter))))
    throw new LetterClosed("The event's dead letter was compensated or discarded.");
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
  ownCollection<DeadLetter>(db, DEAD_LETTERS).find(filter, {
    readConcern: "local",
    projection: { eventId: 1, replayedAs: 1, status: 1, episode: 1, compensatedAt: 1 },
  });
