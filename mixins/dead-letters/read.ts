/**
 * Reads dead letters and their audit log. Before dead letters are returned, those whose replay has succeeded are marked
 * as resolved.
 */
import type { Filter } from "mongodb";
import {
  DEFAULT_LIMIT,
  decodeCursor,
  encodeCursor,
  type Page,
} from "../base/contracts/schema/paging.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";
import { InvalidInputError } from "../base/util/errors/errors.ts";
import type { DeadLetterParams, DeadLetterResult } from "./action-schemas.ts";
import type { Archive } from "./archive-batch.ts";
import { loadContent } from "./body.ts";
import {
  ATTEMPTS,
  type AttemptsEntry,
  type AuditEntry,
  DEAD_LETTER_AUDIT,
  DEAD_LETTERS,
  type DeadLetter,
  listInboxKeys,
} from "./dead-letter.ts";
import { DeadLetterNotFoundError } from "./errors.ts";
import { resolveById, resolveReplays } from "./resolve.ts";
import { type DetailView, toAuditView, toDetailView, toItemView } from "./views.ts";

const MAX_AUDIT_ENTRIES = 200;
const MAX_GROUPS = 200;

export type DeadLetterFilter = Pick<
  DeadLetterParams<"list">,
  "consumer" | "eventType" | "fingerprint" | "status"
>;

export const buildFilter = ({
  consumer,
  eventType,
  fingerprint,
  status,
}: DeadLetterFilter): Filter<DeadLetter> => ({
  ...(consumer !== undefined && { consumer }),
  ...(eventType !== undefined && { eventType }),
  ...(fingerprint !== undefined && { fingerprint }),
  ...(status !== undefined && { status }),
});

/**
 * Returns a page of the service's dead letters, newest first by time and id. All services use this order, so that their
 * pages can be merged.
 */
export async function listDeadLetters(
  archive: Archive,
  { cursor, limit = DEFAULT_LIMIT, ...filter }: DeadLetterParams<"list">,
): Promise<DeadLetterResult<"list">> {
  await resolveReplays(archive);
  const position = cursor === undefined ? undefined : parseCursor(cursor);
  const match: Filter<DeadLetter> = {
    ...buildFilter(filter),
    consumer: archive.service,
    ...(position && {
      $or: [
        { deadAt: { $lt: position.at } },
        { deadAt: position.at, _id: { $lt: position.id } },
      ],
    }),
  };
  const docs = await libraryCollection<DeadLetter>(archive.db, DEAD_LETTERS)
    .find(match, { projection: { body: 0, properties: 0 } })
    .sort({ deadAt: -1, _id: -1 })
    .limit(limit + 1)
    .toArray();
  const items = docs.map((deadLetter) =>
    toItemView(deadLetter, archive.backbone.registry),
  );
  return buildPage(items, limit, toListKey);
}

export const toListKey = ({ deadAt, id }: { deadAt: string; id: string }): string =>
  `${deadAt}|${id}`;

/**
 * Returns the first `limit` items, with the cursor of the next page if there is one.
 * @param hasMore true if the caller knows that there are more items than those in `sortedItems`
 */
export function buildPage<I>(
  sortedItems: I[],
  limit: number,
  toKey: (item: I) => string,
  hasMore = false,
): Page<I> {
  const items = sortedItems.slice(0, limit);
  const lastItem = hasMore || sortedItems.length > limit ? items.at(-1) : undefined;
  return { items, nextCursor: lastItem ? encodeCursor(toKey(lastItem)) : null };
}

/**
 * Returns the time and the id of the previous page's last dead letter.
 * @throws InvalidInputError if the cursor is malformed
 */
function parseCursor(cursor: string): { at: Date; id: string } {
  const [time = "", id = ""] = Buffer.from(cursor, "base64url")
    .toString("utf8")
    .split("|");
  const deadAt = new Date(time);
  if (Number.isNaN(deadAt.getTime()) || id === "") {
    throw new InvalidInputError("The cursor is invalid; use nextCursor.", {
      errors: [{ path: "/cursor", message: "is not a cursor" }],
    });
  }
  return { at: deadAt, id };
}

/**
 * Counts the dead letters by their cause (`fingerprint`), and returns the 200 largest groups, largest first. Unless the
 * filter names a status, only open dead letters are counted.
 */
export async function groupDeadLetters(
  archive: Archive,
  filter: DeadLetterParams<"groups">,
): Promise<DeadLetterResult<"groups">> {
  await resolveReplays(archive);
  type Row = Omit<
    DeadLetterResult<"groups">["items"][number],
    "firstSeen" | "lastSeen"
  > & {
    firstSeen: Date;
    lastSeen: Date;
  };
  const rows = await libraryCollection<DeadLetter>(archive.db, DEAD_LETTERS)
    .aggregate<Row>(
      [
        { $match: buildFilter({ status: "open", ...filter, consumer: archive.service }) },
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

/**
 * Loads one of the service's dead letters.
 * @throws DeadLetterNotFoundError if the service has no dead letter with this id
 */
export async function loadDeadLetter(
  { db, service }: Archive,
  id: string,
): Promise<DeadLetter> {
  const deadLetter = await libraryCollection<DeadLetter>(db, DEAD_LETTERS).findOne({
    _id: id,
    consumer: service,
  });
  if (!deadLetter) throw new DeadLetterNotFoundError(id);
  return deadLetter;
}

/**
 * Returns a dead letter with the errors of its attempts, its first 200 audit entries, and the result of validating its
 * body.
 */
export async function showDeadLetter(
  archive: Archive,
  { id }: DeadLetterParams<"show">,
): Promise<DetailView> {
  await resolveById(archive, id);
  const deadLetter = await loadDeadLetter(archive, id);
  const { db, backbone } = archive;
  const [content, attempts, audit] = await Promise.all([
    loadContent(db, deadLetter),
    libraryCollection<AttemptsEntry>(db, ATTEMPTS)
      .find({ _id: { $in: listInboxKeys(deadLetter) } })
      .toArray(),
    libraryCollection<AuditEntry>(db, DEAD_LETTER_AUDIT)
      .find({ deadLetterId: id })
      .sort({ _id: 1 })
      .limit(MAX_AUDIT_ENTRIES)
      .toArray(),
  ]);
  const failures = attempts
    .flatMap((entry) => entry.failures)
    .sort((a, b) => a.at.getTime() - b.at.getTime());
  return toDetailView(deadLetter, content, failures, audit, backbone.registry);
}

/** Returns a page of the service's audit log, newest entry first. */
export async function listAuditEntries(
  { db, service }: Archive,
  params: DeadLetterParams<"audit">,
): Promise<DeadLetterResult<"audit">> {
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
  const docs = await libraryCollection<AuditEntry>(db, DEAD_LETTER_AUDIT)
    .find(match)
    .sort({ _id: -1 })
    .limit(limit + 1)
    .toArray();
  return buildPage(docs.map(toAuditView), limit, ({ id }) => id);
}
