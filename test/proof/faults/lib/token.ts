/**
 * Checks invariant I5 from outside the relay: a change stream that resumes at the relay's saved token must show every
 * unpublished outbox row.
 */
import type {
  ChangeStreamInsertDocument,
  MongoClient,
  ResumeToken,
  Timestamp,
} from "mongodb";
import { listUnpublishedIds } from "#harness/outbox";
import type { Contract } from "#shared/contract";
import {
  isOutboxInsert,
  OUTBOX_ROW_FILTER,
} from "../../../../mixins/relay/change-stream-reader.ts";
import type { Finding } from "./checker.ts";
import type { GetDatabase } from "./snapshot.ts";

export async function findRowsPassedByToken(
  client: MongoClient,
  database: GetDatabase,
  contracts: readonly Contract[],
): Promise<Finding[]> {
  const lease = await database("relay")
    .collection<{ _id: string; token?: ResumeToken }>("leases")
    .findOne({});
  // Without a saved token, no row can be missed, because the next relay searches all outboxes for unpublished rows.
  if (!lease?.token) return [];
  // The rows are read after the token, so a row that is unpublished now was also unpublished when the token was saved.
  const ids = await findUnpublishedIds(database, contracts);
  const seenIds = await findInsertedAfter(
    client,
    contracts.map(({ service }) => database(service).databaseName),
    lease.token,
    ids,
  );
  return ids
    .filter((id) => !seenIds.has(id))
    .map((id) => ({
      kind: "broken",
      invariant: "I5",
      id,
      consumer: null,
      text: "not published, and the saved resume token has passed it",
    }));
}

async function findUnpublishedIds(
  database: GetDatabase,
  contracts: readonly Contract[],
): Promise<string[]> {
  const idsByService = await Promise.all(
    contracts.map(({ service }) =>
      // Rows with `waits` are excluded, because the relay retries them in its periodic sweep, whatever the token is.
      listUnpublishedIds(database(service), { waits: { $exists: false } }),
    ),
  );
  return idsByService.flat();
}

async function findInsertedAfter(
  client: MongoClient,
  databases: readonly string[],
  token: ResumeToken,
  wantedIds: readonly string[],
): Promise<ReadonlySet<string>> {
  const seenIds = new Set<string>();
  const { operationTime } = (await client
    .db("admin")
    .command({ ping: 1 })) as unknown as { operationTime: Timestamp };
  const match = [{ $match: OUTBOX_ROW_FILTER }];
  const stream = client.watch<
    { _id: string },
    ChangeStreamInsertDocument<{ _id: string }>
  >(match, {
    resumeAfter: token,
    maxAwaitTimeMS: 200,
  });
  try {
    const deadline = performance.now() + READ_TIMEOUT_MS;
    while (wantedIds.some((id) => !seenIds.has(id))) {
      const change = await stream.tryNext();
      if (change && isOutboxInsert(databases, change))
        seenIds.add(change.documentKey._id);
      // The loop ends when the stream has reached the cluster time of the ping. An empty batch would be no reliable
      // sign of the end, because a busy server may return one early, and under load no batch is empty.
      if (
        change
          ? isPast(change, operationTime)
          : hasReached(stream.resumeToken, operationTime)
      )
        break;
      if (performance.now() > deadline)
        throw new Error(`The oplog could not be read in ${READ_TIMEOUT_MS} ms.`);
    }
  } finally {
    await stream.close();
  }
  return seenIds;
}

const READ_TIMEOUT_MS = 30_000;

/**
 * Returns whether a change is later than `time`. An equal time is not enough, because all changes of a transaction
 * share one cluster time, and some may still be unread.
 */
function isPast({ clusterTime }: ChangeStreamInsertDocument, time: Timestamp): boolean {
  return clusterTime?.greaterThan(time) ?? false;
}

/**
 * Returns whether a resume token is at or after a cluster time. The token's hex string begins with a type byte,
 * followed by the time's seconds and increment with four bytes each.
 */
export function hasReached(
  token: ResumeToken,
  time: Pick<Timestamp, "t" | "i">,
): boolean {
  const hex = /^82([0-9A-F]{8})([0-9A-F]{8})/i.exec(
    (token as { _data?: string } | undefined)?._data ?? "",
  );
  if (!hex) return false;
  const [seconds, increment] = [
    Number.parseInt(hex[1] ?? "", 16),
    Number.parseInt(hex[2] ?? "", 16),
  ];
  return seconds > time.t || (seconds === time.t && increment >= time.i);
}
