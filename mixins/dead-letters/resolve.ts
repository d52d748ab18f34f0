/**
 * Marks dead letters as `resolved` if their event is in the inbox. Called before every read and step, and regularly by
 * the archiver, so that the result is stored before the inbox entry expires.
 */
import type { Filter } from "mongodb";
import { INBOX, inboxKey } from "../idempotency/inbox.ts";
import { ownCollection, ownName } from "../mongo/own-collection.ts";
import type { Archive } from "./archive-batch.ts";
import { type LetterChange, writeChanges } from "./change.ts";
import { DEAD_LETTERS, type DeadLetter } from "./dead-letter.ts";

/** Checks only letters that are being replayed, so it is cheap. @returns the number of resolved ones */
export const resolveReplays = (archive: Archive): Promise<number> =>
  resolveWhere(archive, { status: "replaying" });

/** Also checks letters whose event was handled because of a late duplicate. */
export const resolveHandled = (archive: Archive): Promise<number> =>
  resolveWhere(archive, { status: { $in: ["replaying", "open", "discarded"] } });

export const resolveOne = (archive: Archive, id: string): Promise<number> =>
  resolveThese(archive, [id]);

export const resolveThese = (archive: Archive, ids: readonly string[]): Promise<number> =>
  resolveWhere(archive, { _id: { $in: [...ids] }, status: { $ne: "resolved" } });

const BATCH = 200;

async function resolveWhere(
  archive: Archive,
  where: Filter<DeadLetter>,
): Promise<number> {
  let resolved = 0;
  for (;;) {
    const found = await handled(archive, where);
    const now = await resolveAll(archive, found);
    resolved += now;
    if (found.length < BATCH || now === 0) return resolved;
  }
}

type Found = LetterChange["letter"] & {
  status: DeadLetter["status"];
  done: { eventId: string; at: Date; attempt: number }[];
};

/** One query: MongoDB looks up the ids of each letter in the inbox. */
function handled({ db, service }: Archive, where: Filter<DeadLetter>): Promise<Found[]> {
  const keyOf = (id: string) => ({ $concat: [inboxKey(service, ""), id] });
  const ids = {
    $concatArrays: [
      "$replayedAs",
      { $cond: [{ $ifNull: ["$eventId", false] }, ["$eventId"], []] },
    ],
  };
  return ownCollection<DeadLetter>(db, DEAD_LETTERS)
    .aggregate<Found>([
      { $match: { ...where, consumer: service } },
      {
        $project: {
          consumer: 1,
          eventId: 1,
          version: 1,
          status: 1,
          keys: { $map: { input: ids, in: keyOf("$$this") } },
        },
      },
      {
        $lookup: {
          from: ownName(db, INBOX),
          localField: "keys",
          foreignField: "_id",
          as: "done",
        },
      },
      { $match: { "done.0": { $exists: true } } },
      { $limit: BATCH },
    ])
    .toArray();
}

/** One transaction for all, because thousands may have been replayed together. */
async function resolveAll(
  { backbone, service }: Archive,
  found: readonly Found[],
): Promise<number> {
  if (found.length === 0) return 0;
  const actorId = `system:${service}`;
  return backbone.store(service, { actorId }).inTransaction(async (tx) => {
    const current = await ownCollection<DeadLetter>(tx, DEAD_LETTERS)
      .find({ _id: { $in: found.map(({ _id }) => _id) } }, { projection: { version: 1 } })
      .toArray();
    const versions = new Map(current.map(({ _id, version }) => [_id, version]));
    // Letters that were changed in the meantime are left for the next check.
    const same = found.filter(({ _id, version }) => versions.get(_id) === version);
    await writeChanges(tx, actorId, same.map(toChange));
    return same.length;
  });
}

const toChange = ({ done: [entry], ...letter }: Found): LetterChange => ({
  letter,
  set: { status: "resolved" },
  step: "resolved",
  detail: {
    from: letter.status,
    handledAt: entry?.at,
    handledAs: entry?.eventId,
    attempt: entry?.attempt,
  },
});
