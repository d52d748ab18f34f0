/**
 * Stops a consumer from handling an event whose dead letter is closed. A dead letter is closed if an operator has
 * discarded it, or if it is compensated, which means that the handler's `onDeadLetter` function has run.
 *
 * An exact copy of the event is dropped. A message with the same event id but another payload is the sender's
 * correction, and is handled. The exception is a correction of a compensated event: it reopens the dead letter, so that
 * an operator decides.
 */
import { setTimeout as delay } from "node:timers/promises";
import type { ClientSession, Db, Filter } from "mongodb";
import type { Registry } from "../contracts/registry.ts";
import { libraryCollection } from "../mongo/library-collection.ts";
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

/**
 * How long a consumer caches the answer to whether it has any unresolved dead letters. The cache is not used for events
 * whose handler has an `onDeadLetter` function.
 */
const EMPTY_CHECK_CACHE_MS = 250;

export class LetterClosed extends Error {
  /** The discarded or compensated dead letter. The consumer drops the message, which is an exact copy of its event. */
  readonly deadLetter: DeadLetter;
  constructor(deadLetter: DeadLetter) {
    super("The event's dead letter was compensated or discarded.");
    this.deadLetter = deadLetter;
  }
}

interface IncomingEvent {
  readonly eventId: string;
  readonly episode: number;
  /** Whether the event's handler has an `onDeadLetter` function. */
  readonly isCompensated: boolean;
  readonly content?: Buffer | undefined;
}

const emptyChecks = new WeakMap<
  Db,
  { consumer: string; checkedAt: number; isEmpty: Promise<boolean> }
>();

/**
 * Waits until no node can have a cached "there are no dead letters" from before this call. Await it after committing a
 * discard, so that every node drops copies of the event once the operator has the response.
 */
export const waitForCacheExpiry = (): Promise<void> => delay(EMPTY_CHECK_CACHE_MS);

/**
 * Throws if one of the events must not be handled, because its dead letter is discarded or compensated. Call it after
 * the handler's transaction has written the events' inbox entries. A compensation writes the same entries, so it can't
 * commit between this check and the handler's commit.
 * @throws LetterClosed for an exact copy of such an event
 * @throws EventClosedError for a message with another body that an operator must decide on
 */
export async function rejectIfClosed(
  db: Db,
  consumer: string,
  events: readonly IncomingEvent[],
  registry?: Registry,
): Promise<void> {
  if (events.length === 0) return;
  if (
    !events.some((event) => event.isCompensated) &&
    (await isArchiveEmpty(db, consumer))
  )
    return;
  const ids = { $in: events.map(({ eventId }) => eventId) };
  const cursor = findWithLocalRead(db, {
    consumer,
    $or: [{ eventId: ids }, { replayedAs: ids }],
  });
  const deadLetters = await bookkeeping("Reading the dead letters", cursor.toArray());
  for (const deadLetter of deadLetters)
    for (const event of events)
      if (blocksEvent(event, deadLetter))
        await rejectUnlessCorrected(db, deadLetter, event, registry);
}

async function rejectUnlessCorrected(
  db: Db,
  deadLetter: DeadLetter,
  { content }: IncomingEvent,
  registry?: Registry,
): Promise<void> {
  const comparison = content
    ? await compareBody(db, deadLetter, content, registry)
    : "equal";
  if (comparison === "equal") throw new LetterClosed(deadLetter);
  if (comparison === "unknown" || deadLetter.compensatedAt) throw new EventClosedError();
}

/** Adds an entry to the dead letter's audit log, which says that a copy of its event was dropped. */
export async function recordDropped(
  db: Db,
  deadLetter: DeadLetter,
  at: Date,
  session?: ClientSession,
): Promise<void> {
  const { _id: deadLetterId, consumer, eventId, status } = deadLetter;
  await libraryCollection<AuditEntry>(db, DEAD_LETTER_AUDIT).insertOne(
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

function blocksEvent(
  { eventId, episode }: IncomingEvent,
  deadLetter: DeadLetter,
): boolean {
  const { status, compensatedAt, replayedAs } = deadLetter;
  const isReplay = status === "replaying" && episode >= deadLetter.episode;
  const isClosed = status === "discarded" || compensatedAt !== undefined;
  return isClosed && !isReplay && [deadLetter.eventId, ...replayedAs].includes(eventId);
}

function isArchiveEmpty(db: Db, consumer: string): Promise<boolean> {
  const [cached, now] = [emptyChecks.get(db), performance.now()];
  if (cached?.consumer === consumer && now - cached.checkedAt < EMPTY_CHECK_CACHE_MS)
    return cached.isEmpty;
  const isEmpty = findWithLocalRead(db, {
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
  emptyChecks.set(db, { consumer, checkedAt: now, isEmpty });
  return isEmpty;
}

/**
 * Finds dead letters with read concern "local", to also see a compensation that has committed but has not reached a
 * majority yet. Such a compensation has released the event's inbox entry, so only this read can stop the handler.
 */
const findWithLocalRead = (db: Db, filter: Filter<DeadLetter>) =>
  libraryCollection<DeadLetter>(db, DEAD_LETTERS).find(filter, { readConcern: "local" });
