/**
 * Reports which data of a service expires. It covers the published events, which the relay (the outbox publisher)
 * deletes, and the collections with TTL indexes. The periods of the TTL indexes are read from the database, because
 * they can differ from the settings until all nodes have restarted.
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
import type { RetentionQuery, RetentionReport } from "#shared/operations/retention";

/**
 * The retention rules of the collections that the event library (the backbone) creates in every service's database. A
 * domain declares the rules for its own collections in `processing.expires` of its contract.
 */
export const BACKBONE_RETENTION: Readonly<Record<string, Expiring>> = {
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

/** The retention rule for the collection in which `tx.lock` records its locks. */
const LOCKS_RETENTION = { [LOCKS]: { what: "hashes of locked keys", period: "1 hour" } };

type Counts = Pick<RetentionReport, "documents" | "oldestAt" | "goes">;

/** A collection whose documents are deleted `seconds` seconds after their timestamp. */
interface ExpiringCollection {
  name: string;
  seconds: number;
  /**
   * Counts the collection's documents. The result's field `goes` is the number of documents that would be deleted.
   * @param cutoff documents with an earlier timestamp than this would be deleted
   */
  count: (cutoff: Date) => Promise<Counts>;
}

export interface RetentionScope {
  db: Db;
  service: string;
  /** The retention rules of the domain's own collections, by collection name. */
  expires: Readonly<Record<string, Expiring>>;
  /** The number of days for which published events are kept, from the setting `OUTBOX_RETENTION_DAYS`. */
  outboxDays: number;
}

export async function readRetention(
  { db, service, expires, outboxDays }: RetentionScope,
  { setting: requestedSetting, days }: RetentionQuery,
  now: Date,
): Promise<RetentionReport[]> {
  const rules: Readonly<Record<string, Expiring>> = {
    ...expires,
    ...BACKBONE_RETENTION,
    ...LOCKS_RETENTION,
  };
  const collections = [describeOutbox(db, outboxDays), ...(await loadTtlCollections(db))];
  const reports: RetentionReport[] = [];
  for (const { name, seconds, count } of collections.sort((a, b) =>
    a.name < b.name ? -1 : 1,
  )) {
    const { what = name, setting = null } = rules[name] ?? {};
    const isRequested =
      requestedSetting === undefined
        ? days === undefined || setting !== null
        : setting === requestedSetting;
    if (!isRequested) continue;
    const retentionMs = days === undefined ? seconds * 1_000 - DAY_MS : days * DAY_MS;
    const counts = await count(earlier(now, retentionMs));
    const description = {
      service,
      collection: name,
      what,
      setting,
      keptDays: toRetentionDays(seconds),
    };
    reports.push({ ...description, ...counts });
  }
  return reports;
}

function describeOutbox(db: Db, days: number): ExpiringCollection {
  const count = async (cutoff: Date): Promise<Counts> => {
    const [documents, { count: expiringCount, oldestAt }] = await Promise.all([
      db.collection(OUTBOX).estimatedDocumentCount(),
      countPublishedBefore(db, cutoff),
    ]);
    return { documents, oldestAt: oldestAt?.toISOString() ?? null, goes: expiringCount };
  };
  return { name: OUTBOX, seconds: days * DAY_S, count };
}

function toRetentionDays(seconds: number): number | null {
  if (seconds === MAX_TTL_SECONDS) return 0;
  return seconds === 0 ? null : Math.round((100 * seconds) / DAY_S) / 100;
}

async function loadTtlCollections(db: Db): Promise<ExpiringCollection[]> {
  const collections = await db
    .listCollections({ type: "collection" }, { nameOnly: true })
    .toArray();
  const expiringCollections = await Promise.all(
    collections
      .filter(({ name }) => name !== OUTBOX)
      .map(async ({ name }) => {
        const collection = db.collection(name);
        const indexes = await collection.indexes();
        return indexes.flatMap(
          ({
            key,
            expireAfterSeconds: seconds,
            partialFilterExpression: indexFilter = {},
          }) => {
            const [field] = Object.keys(key);
            if (seconds === undefined || !field) return [];
            const count = (cutoff: Date) =>
              countExpiring(collection, field, indexFilter, cutoff);
            return [{ name, seconds, count }];
          },
        );
      }),
  );
  return expiringCollections.flat();
}

/**
 * Returns the size of a collection, its oldest timestamp, and in `goes` the number of documents that are older than
 * `cutoff` and would be deleted.
 * @param indexFilter the partial filter of the TTL index, which selects the documents that can expire
 */
async function countExpiring(
  collection: Collection,
  field: string,
  indexFilter: Document,
  cutoff: Date,
): Promise<Counts> {
  const [documents, oldest, expiringCount] = await Promise.all([
    collection.estimatedDocumentCount(),
    collection.findOne(
      { ...indexFilter, [field]: { $gt: new Date(0) } },
      { sort: { [field]: 1 }, projection: { [field]: 1 } },
    ),
    collection.countDocuments(
      { ...indexFilter, [field]: { $lt: cutoff } },
      WITHOUT_DEADLINE,
    ),
  ]);
  const oldestAt: unknown = oldest?.[field];
  return {
    documents,
    oldestAt: oldestAt instanceof Date ? oldestAt.toISOString() : null,
    goes: expiringCount,
  };
}
