/**
 * Finds out what is deleted automatically: published events by the relay, everything else by a TTL index. The retention
 * periods of the latter are read from the database, which may differ from the settings until all nodes have restarted.
 */
import type { Collection, Db, Document } from "mongodb";
import { DAY_MS, DAY_S, earlier } from "#backbone/basics";
import {
  ATTEMPTS,
  countPublishedBefore,
  DEAD_LETTERS,
  FAILED_JOBS,
  INBOX,
  LOCKS,
  OUTBOX,
} from "#backbone/operations";
import {
  ERASED,
  IDEMPOTENCY,
  MAX_TTL_SECONDS,
  WITHOUT_DEADLINE,
} from "#backbone/support";
import type { Expiring } from "#shared/contract";
import type { Retained, RetentionQuestion } from "#shared/operations/retention";

/** Collections in the database of every service. Domains declare their own in `processing.expires`. */
export const BACKBONE_EXPIRES: Readonly<Record<string, Expiring>> = {
  [OUTBOX]: { what: "published events", setting: "OUTBOX_RETENTION_DAYS" },
  [INBOX]: { what: "ids of handled events", setting: "INBOX_RETENTION_DAYS" },
  [ATTEMPTS]: {
    what: "failed attempts to handle events",
    setting: "INBOX_RETENTION_DAYS",
  },
  [DEAD_LETTERS]: {
    what: "resolved and discarded dead letters",
    setting: "DEAD_LETTER_RETENTION_DAYS",
  },
  [FAILED_JOBS]: {
    what: "failed jobs that were retried or discarded",
    setting: "DEAD_LETTER_RETENTION_DAYS",
  },
  [ERASED]: {
    what: "ids of deleted accounts",
    setting: "INBOX_RETENTION_DAYS",
  },
  [IDEMPOTENCY]: { what: "responses stored for repeated requests", period: "1 day" },
};

/** Only in the databases in which a key has been locked. */
const LOCKS_EXPIRE = { [LOCKS]: { what: "hashes of locked keys", period: "1 hour" } };

type Counts = Pick<Retained, "documents" | "oldestAt" | "goes">;

/** A collection whose documents expire. */
interface Life {
  name: string;
  seconds: number;
  /** @param before documents from before this time go */
  count: (before: Date) => Promise<Counts>;
}

export interface Owner {
  db: Db;
  service: string;
  /** The domain's own collections. */
  expires: Readonly<Record<string, Expiring>>;
  /** `OUTBOX_RETENTION_DAYS`. */
  outboxDays: number;
}

export async function readRetention(
  { db, service, expires, outboxDays }: Owner,
  { setting: only, days }: RetentionQuestion,
  now: Date,
): Promise<Retained[]> {
  const known: Readonly<Record<string, Expiring>> = {
    ...expires,
    ...BACKBONE_EXPIRES,
    ...LOCKS_EXPIRE,
  };
  const lives = [publishedEvents(db, outboxDays), ...(await ttlIndexes(db))];
  const found: Retained[] = [];
  for (const { name, seconds, count } of lives.sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )) {
    const { what = name, setting = null } = known[name] ?? {};
    const isAsked =
      only === undefined ? days === undefined || setting !== null : setting === only;
    if (!isAsked) continue;
    const keptMs = days === undefined ? seconds * 1_000 - DAY_MS : days * DAY_MS;
    const counts = await count(earlier(now, keptMs));
    const about = { service, collection: name, what, setting, keptDays: daysOf(seconds) };
    found.push({ ...about, ...counts });
  }
  return found;
}

function publishedEvents(db: Db, days: number): Life {
  const count = async (before: Date): Promise<Counts> => {
    const [documents, { count: goes, oldestAt }] = await Promise.all([
      db.collection(OUTBOX).estimatedDocumentCount(),
      countPublishedBefore(db, before),
    ]);
    return { documents, oldestAt: oldestAt?.toISOString() ?? null, goes };
  };
  return { name: OUTBOX, seconds: days * DAY_S, count };
}

function daysOf(seconds: number): number | null {
  if (seconds === MAX_TTL_SECONDS) return 0;
  return seconds === 0 ? null : Math.round((100 * seconds) / DAY_S) / 100;
}

async function ttlIndexes(db: Db): Promise<Life[]> {
  const collections = await db
    .listCollections({ type: "collection" }, { nameOnly: true })
    .toArray();
  const lives = await Promise.all(
    collections
      .filter(({ name }) => name !== OUTBOX)
      .map(async ({ name }) => {
        const collection = db.collection(name);
        const indexes = await collection.indexes();
        return indexes.flatMap(
          ({ key, expireAfterSeconds: seconds, partialFilterExpression: of = {} }) => {
            const [field] = Object.keys(key);
            if (seconds === undefined || !field) return [];
            const count = (before: Date) => countOf(collection, field, of, before);
            return [{ name, seconds, count }];
          },
        );
      }),
  );
  return lives.flat();
}

/** @param of filter for the documents to which the TTL index applies */
async function countOf(
  collection: Collection,
  field: string,
  of: Document,
  before: Date,
): Promise<Counts> {
  const [documents, oldest, goes] = await Promise.all([
    collection.estimatedDocumentCount(),
    collection.findOne(
      { ...of, [field]: { $gt: new Date(0) } },
      { sort: { [field]: 1 }, projection: { [field]: 1 } },
    ),
    collection.countDocuments({ ...of, [field]: { $lt: before } }, WITHOUT_DEADLINE),
  ]);
  const oldestAt: unknown = oldest?.[field];
  return {
    documents,
    oldestAt: oldestAt instanceof Date ? oldestAt.toISOString() : null,
    goes,
  };
}
