/** Checks I5 externally: a change stream resumed from the saved token must show every unpublished row. */
import type {
  ChangeStreamInsertDocument,
  MongoClient,
  ResumeToken,
  Timestamp,
} from "mongodb";
import type { Contract } from "#shared/contract";
import {
  isOutboxInsert,
  OUTBOX_ROW_FILTER,
} from "../../../mixins/relay/change-stream-reader.ts";
import { unpublished } from "../../world/outbox.ts";
import type { Finding } from "./checker.ts";
import type { DatabaseOf } from "./snapshot.ts";

export async function tokenFindings(
  client: MongoClient,
  database: DatabaseOf,
  contracts: readonly Contract[],
): Promise<Finding[]> {
  const lease = await database("relay")
    .collection<{ _id: string; token?: ResumeToken }>("leases")
    .findOne({});
  // Without a saved token, the next lease holder sweeps everything.
  if (!lease?.token) return [];
  // Rows are read after the token, so any that is unpublished now was not published when the token was saved.
  const ids = await unpublishedOf(database, contracts);
  const seen = await insertedAfter(
    client,
    contracts.map(({ service }) => database(service).databaseName),
    lease.token,
    ids,
  );
  return ids
    .filter((id) => !seen.has(id))
    .map((id) => ({
      kind: "broken",
      invariant: "I5",
      id,
      consumer: null,
      text: "not published, and the saved resume token has passed it",
    }));
}

async function unpublishedOf(
  database: DatabaseOf,
  contracts: readonly Contract[],
): Promise<string[]> {
  const found = await Promise.all(
    contracts.map(({ service }) =>
      // Rows with `waits` are left to the sweep, regardless of the token.
      unpublished(database(service), { waits: { $exists: false } }),
    ),
  );
  return found.flat();
}

async function insertedAfter(
  client: MongoClient,
  databases: readonly string[],
  token: ResumeToken,
  wanted: readonly string[],
): Promise<ReadonlySet<string>> {
  const seen = new Set<string>();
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
    const deadline = performance.now() + READ_MS;
    while (wanted.some((id) => !seen.has(id))) {
      const change = await stream.tryNext();
      if (change && isOutboxInsert(databases, change)) seen.add(change.documentKey._id);
      // Stop by cluster time, not on an empty batch: a busy server may return one early, and under load none is empty.
      if (
        change
          ? isPast(change, operationTime)
          : hasReached(stream.resumeToken, operationTime)
      )
        break;
      if (performance.now() > deadline)
        throw new Error(`The oplog could not be read in ${READ_MS} ms.`);
    }
  } finally {
    await stream.close();
  }
  return seen;
}

const READ_MS = 30_000;

/** A transaction's changes share a cluster time, so only a later time proves that all were seen. */
function isPast({ clusterTime }: ChangeStreamInsertDocument, time: Timestamp): boolean {
  return clusterTime?.greaterThan(time) ?? false;
}

/** Pure. A token's hex begins with a type byte, then the cluster time: seconds and increment, four bytes each. */
export function hasReached(
  token: ResumeToken,
  time: { high: number; low: number },
): boolean {
  const hex = /^82([0-9A-F]{8})([0-9A-F]{8})/i.exec(
    (token as { _data?: string } | undefined)?._data ?? "",
  );
  if (!hex) return false;
  const [seconds, increment] = [
    Number.parseInt(hex[1] ?? "", 16),
    Number.parseInt(hex[2] ?? "", 16),
  ];
  return (
    seconds > time.high >>> 0 ||
    (seconds === time.high >>> 0 && increment >= time.low >>> 0)
  );
}
