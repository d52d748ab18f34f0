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
import type { Registry } from "../base/contracts/registry.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { bookkeeping } from "../base/util/errors/failure.ts";
import { newId } from "../base/util/values/ids.ts";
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
const EMPTY_ARCHIVE_CACHE_MS = 250;

export class LetterClosed extends Error {
  /**
   * The dead letter that an operator has discarded, or whose `onDeadLetter` function has run. The consumer drops the
   * message, because it is an exact copy of that dead letter's event.
   */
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
  readonly hasOnDeadLetter: boolean;
  readonly content?: Buffer | undefined;
}

const emptyArchiveCache = new WeakMap<
  Db,
  { consumer: string; checkedAt: number; isEmpty: Promise<boolean> }
>();

/**
 * Waits until every consumer's cached result "I have no dead letters" has expired. While that result is cached, a
 * consumer does not check whether an event was discarded. Await this after committing a discard, so that all nodes drop
 * copies of the event once the operator has the response.
 */
export const waitForCacheExpiry = (): Promise<void> => delay(EMPTY_ARCHIVE_CACHE_MS);

/**
 * Rejects the events that have been given up: an operator has discarded their dead letter, or the handler's
 * `onDeadLetter` function has run for them. An operator's replay passes, and so can the sender's correction of a
 * discarded event.
 * Call this after the handler's transaction has inserted the events' ids into the inbox collection. The transaction of
 * `onDeadLetter` writes the same ids, so it can't commit between this check and the handler's commit.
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
    !events.some((event) => event.hasOnDeadLetter) &&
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
  const [cached, now] = [emptyArchiveCache.get(db), performance.now()];
  if (cached?.consumer === consumer && now - cached.checkedAt < EMPTY_ARCHIVE_CACHE_MS)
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
  emptyArchiveCache.set(db, { consumer, checkedAt: now, isEmpty });
  return isEmpty;
}

/**
 * Finds dead letters with read concern "local", which also sees commits that have not reached a majority yet. If an
 * `onDeadLetter` function has just committed, no write conflict stops the event's handler any more, so this read must
 * see that commit.
 */
const findWithLocalRead = (db: Db, filter: Filter<DeadLetter>) =>
  libraryCollection<DeadLetter>(db, DEAD_LETTERS).find(filter, { readConcern: "local" });
