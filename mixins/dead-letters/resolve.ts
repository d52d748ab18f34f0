/**
 * Marks dead letters as `resolved` if the consumer's inbox shows that their event has been handled. This runs before
 * dead letters are read or changed. The archiver also runs it regularly, so that the status is stored before the inbox
 * entry expires.
 */
import type { Filter } from "mongodb";
import { libraryCollection, toPrefixedName } from "../base/mongo/library-collection.ts";
import { INBOX, inboxKey } from "../idempotency/inbox.ts";
import type { Archive } from "./archive-batch.ts";
import { type DeadLetterChange, writeChanges } from "./change.ts";
import { DEAD_LETTERS, type DeadLetter } from "./dead-letter.ts";

/**
 * Resolves the dead letters whose replay has succeeded. It checks only those with the status `replaying`, so it is
 * cheap.
 * @returns the number of dead letters that it has resolved
 */
export const resolveReplays = (archive: Archive): Promise<number> =>
  resolveWhere(archive, { status: "replaying" });

/**
 * Resolves every dead letter whose event has been handled. That includes open and discarded dead letters, because a
 * late duplicate of their event may have succeeded.
 */
export const resolveAllHandled = (archive: Archive): Promise<number> =>
  resolveWhere(archive, { status: { $in: ["replaying", "open", "discarded"] } });

export const resolveById = (archive: Archive, id: string): Promise<number> =>
  resolveByIds(archive, [id]);

export const resolveByIds = (archive: Archive, ids: readonly string[]): Promise<number> =>
  resolveWhere(archive, { _id: { $in: [...ids] }, status: { $ne: "resolved" } });

const BATCH_SIZE = 200;

async function resolveWhere(
  archive: Archive,
  filter: Filter<DeadLetter>,
): Promise<number> {
  let totalResolved = 0;
  for (;;) {
    const handledDeadLetters = await findHandled(archive, filter);
    const resolvedCount = await markResolved(archive, handledDeadLetters);
    totalResolved += resolvedCount;
    if (handledDeadLetters.length < BATCH_SIZE || resolvedCount === 0)
      return totalResolved;
  }
}

type HandledDeadLetter = DeadLetterChange["deadLetter"] & {
  status: DeadLetter["status"];
  done: { eventId: string; at: Date; attempt: number }[];
};

/**
 * Returns a batch of the dead letters that match the filter and whose event has been handled in the meantime. Each has
 * the matching entries of the inbox (the collection of handled events) in its field `done`.
 */
function findHandled(
  { db, service }: Archive,
  filter: Filter<DeadLetter>,
): Promise<HandledDeadLetter[]> {
  const toInboxKey = (id: string) => ({ $concat: [inboxKey(service, ""), id] });
  const ids = {
    $concatArrays: [
      "$replayedAs",
      { $cond: [{ $ifNull: ["$eventId", false] }, ["$eventId"], []] },
    ],
  };
  return libraryCollection<DeadLetter>(db, DEAD_LETTERS)
    .aggregate<HandledDeadLetter>([
      { $match: { ...filter, consumer: service } },
      {
        $project: {
          consumer: 1,
          eventId: 1,
          version: 1,
          status: 1,
          keys: { $map: { input: ids, in: toInboxKey("$$this") } },
        },
      },
      {
        $lookup: {
          from: toPrefixedName(db, INBOX),
          localField: "keys",
          foreignField: "_id",
          as: "done",
        },
      },
      { $match: { "done.0": { $exists: true } } },
      { $limit: BATCH_SIZE },
    ])
    .toArray();
}

/**
 * Sets the status `resolved`, and returns how many dead letters it has changed. It uses one transaction for the whole
 * batch, because a bulk replay can leave thousands to resolve.
 */
async function markResolved(
  { backbone, service }: Archive,
  handledDeadLetters: readonly HandledDeadLetter[],
): Promise<number> {
  if (handledDeadLetters.length === 0) return 0;
  const actorId = `system:${service}`;
  return backbone.store(service, { actorId }).inTransaction(async (tx) => {
    const currentDocs = await libraryCollection<DeadLetter>(tx, DEAD_LETTERS)
      .find(
        { _id: { $in: handledDeadLetters.map(({ _id }) => _id) } },
        { projection: { version: 1 } },
      )
      .toArray();
    const versions = new Map(currentDocs.map(({ _id, version }) => [_id, version]));
    // Skip the dead letters that somebody has changed since they were found. The next check resolves them.
    const unchangedDeadLetters = handledDeadLetters.filter(
      ({ _id, version }) => versions.get(_id) === version,
    );
    await writeChanges(tx, actorId, unchangedDeadLetters.map(toChange));
    return unchangedDeadLetters.length;
  });
}

const toChange = ({
  done: [inboxEntry],
  ...deadLetter
}: HandledDeadLetter): DeadLetterChange => ({
  deadLetter,
  set: { status: "resolved" },
  step: "resolved",
  detail: {
    from: deadLetter.status,
    handledAt: inboxEntry?.at,
    handledAs: inboxEntry?.eventId,
    attempt: inboxEntry?.attempt,
  },
});
