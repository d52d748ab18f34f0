/** Queries for dead letters. Each first updates their status from the inbox. */
import type { Filter } from "mongodb";
import {
  DEFAULT_LIMIT,
  decodeCursor,
  encodeCursor,
  type Page,
} from "../contracts/schema/paging.ts";
import { ownCollection } from "../mongo/own-collection.ts";
import { InvalidInputError } from "../util/errors/errors.ts";
import type { Answer, DeadLetterParams } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import { contentOf } from "./body.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
  listKeys,
} from "./dead-letter.ts";
import { DeadLetterNotFoundError } from "./errors.ts";
import { resolveOne, resolveReplays } from "./resolve.ts";
import { auditView, type DetailView, detailView, itemView } from "./views.ts";

const MAX_AUDIT_SHOWN = 200;
const MAX_GROUPS = 200;

export type LetterFilter = Pick<
  DeadLetterParams<"list">,
  "consumer" | "eventType" | "fingerprint" | "status"
>;

export const matchOf = ({
  consumer,
  eventType,
  fingerprint,
  status,
}: LetterFilter): Filter<DeadLetter> => ({
  ...(consumer !== undefined && { consumer }),
  ...(eventType !== undefined && { eventType }),
  ...(fingerprint !== undefined && { fingerprint }),
  ...(status !== undefined && { status }),
});

/** Newest first by time and id. All services use this order, so that their pages can be merged. */
export async function list(
  archive: Archive,
  { cursor, limit = DEFAULT_LIMIT, ...filter }: DeadLetterParams<"list">,
): Promise<Answer<"list">> {
  await resolveReplays(archive);
  const after = cursor === undefined ? undefined : cursorOf(cursor);
  const match: Filter<DeadLetter> = {
    ...matchOf(filter),
    consumer: archive.service,
    ...(after && {
      $or: [{ deadAt: { $lt: after.at } }, { deadAt: after.at, _id: { $lt: after.id } }],
    }),
  };
  const found = await ownCollection<DeadLetter>(archive.db, DEAD_LETTERS)
    .find(match, { projection: { body: 0, properties: 0 } })
    .sort({ deadAt: -1, _id: -1 })
    .limit(limit + 1)
    .toArray();
  const items = found.map((letter) => itemView(letter, archive.backbone.registry));
  return pageOf(items, limit, toListKey);
}

export const toListKey = ({ deadAt, id }: { deadAt: string; id: string }): string =>
  `${deadAt}|${id}`;

/** The first `limit` items and the cursor of the next page. `more`: further items exist. */
export function pageOf<I>(
  sorted: I[],
  limit: number,
  toKey: (item: I) => string,
  more = false,
): Page<I> {
  const items = sorted.slice(0, limit);
  const last = more || sorted.length > limit ? items.at(-1) : undefined;
  return { items, nextCursor: last ? encodeCursor(toKey(last)) : null };
}

/** @throws InvalidInputError */
function cursorOf(cursor: string): { at: Date; id: string } {
  const [time = "", id = ""] = Buffer.from(cursor, "base64url")
    .toString("utf8")
    .split("|");
  const at = new Date(time);
  if (Number.isNaN(at.getTime()) || id === "") {
    throw new InvalidInputError("The cursor is invalid; use nextCursor.", {
      errors: [{ path: "/cursor", message: "is not a cursor" }],
    });
  }
  return { at, id };
}

/** By default only open ones. */
export async function groups(
  archive: Archive,
  filter: DeadLetterParams<"groups">,
): Promise<Answer<"groups">> {
  await resolveReplays(archive);
  type Row = Omit<Answer<"groups">["items"][number], "firstSeen" | "lastSeen"> & {
    firstSeen: Date;
    lastSeen: Date;
  };
  const rows = await ownCollection<DeadLetter>(archive.db, DEAD_LETTERS)
    .aggregate<Row>(
      [
        { $match: matchOf({ status: "open", ...filter, consumer: archive.service }) },
        { $sort: { deadAt: 1 } },
        {
          $group: {
            _id: "$fingerprint",
            consumer: { $first: "$consumer" },
            eventType: { $first: "$eventType" },
            code: { $first: "$code" },
            count: { $sum: 1 },
            firstSeen: { $min: "$firstFailedAt" },
            lastSeen: { $max: "$deadAt" },
            sample: { $last: { id: "$_id", message: "$message" } },
          },
        },
        { $sort: { count: -1, _id: 1 } },
        { $limit: MAX_GROUPS },
        { $set: { fingerprint: "$_id" } },
      ],
      { allowDiskUse: true },
    )
    .toArray();
  return {
    items: rows.map((row) => ({
      ...row,
      firstSeen: row.firstSeen.toISOString(),
      lastSeen: row.lastSeen.toISOString(),
    })),
  };
}

/** @throws DeadLetterNotFoundError */
export async function find({ db, service }: Archive, id: string): Promise<DeadLetter> {
  const letter = await ownCollection<DeadLetter>(db, DEAD_LETTERS).findOne({
    _id: id,
    consumer: service,
  });
  if (!letter) throw new DeadLetterNotFoundError(id);
  return letter;
}

/** Returns a letter with its error chain, its audit and the result of contract validation. */
export async function show(
  archive: Archive,
  { id }: DeadLetterParams<"show">,
): Promise<DetailView> {
  await resolveOne(archive, id);
  const letter = await find(archive, id);
  const { db, backbone } = archive;
  const [content, attempts, audit] = await Promise.all([
    contentOf(db, letter),
    ownCollection<AttemptsEntry>(db, ATTEMPTS)
      .find({ _id: { $in: listKeys(letter) } })
      .toArray(),
    ownCollection<AuditEntry>(db, DEAD_LETTER_AUDIT)
      .find({ deadLetterId: id })
      .sort({ _id: 1 })
      .limit(MAX_AUDIT_SHOWN)
      .toArray(),
  ]);
  const failures = attempts
    .flatMap((entry) => entry.failures)
    .sort((a, b) => a.at.getTime() - b.at.getTime());
  return detailView(letter, content, failures, audit, backbone.registry);
}

/** Newest first. */
export async function audit(
  { db, service }: Archive,
  params: DeadLetterParams<"audit">,
): Promise<Answer<"audit">> {
  const { cursor, limit = DEFAULT_LIMIT, deadLetterId, actorId, step } = params;
  const match: Filter<AuditEntry> = {
    consumer: service,
    ...(deadLetterId !== undefined && { deadLetterId }),
    ...(actorId !== undefined && { actorId }),
    ...(step !== undefined && { step }),
    ...(cursor !== undefined && {
      _id: { $lt: decodeCursor(cursor) },
    }),
  };
  const found = await ownCollection<AuditEntry>(db, DEAD_LETTER_AUDIT)
    .find(match)
    .sort({ _id: -1 })
    .limit(limit + 1)
    .toArray();
  return pageOf(found.map(auditView), limit, ({ id }) => id);
}
