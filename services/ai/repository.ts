import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { declareCollection } from "#shared/mongo/collection";
import {
  type Analysis,
  hashOf,
  inputOf,
  isSubject,
  keyOf,
  type ResultDoc,
} from "./model.ts";
import type { Subject } from "./subject.ts";

export const RESULTS = "results";
/** The number of comments per post, which determines when it is summarised. */
export const threads = declareCollection<ThreadDoc>("threads");
export interface ThreadDoc {
  /** Id of the post. */
  _id: string;
  comments: number;
}

export const results = declareCollection<ResultDoc>(RESULTS);

export async function ensureIndexes(db: Db): Promise<void> {
  await results(db).createIndexes([
    { key: { "subject.type": 1, "subject.id": 1, _id: -1 } },
    { key: { authorId: 1, _id: -1 } },
    { key: { buildingId: 1, _id: -1 } },
  ]);
}

/** Whether the latest result covers this text. An edit may not have changed it. */
export async function isJudged(
  { collection }: Tx<"ai">,
  data: Analysis,
): Promise<boolean> {
  const about = {
    "subject.type": data.subject.type,
    "subject.id": data.subject.id,
    task: "moderation" as const,
  };
  const newest = await collection<ResultDoc>(RESULTS)
    .find(about, { sort: { createdAt: -1 }, limit: 1 })
    .next();
  return newest?.inputHash === hashOf(inputOf(data));
}

/** @returns the new results; existing ones are kept */
export const insertOnce = (
  { collection }: Tx<"ai">,
  docs: readonly ResultDoc[],
): Promise<ResultDoc[]> => collection<ResultDoc>(RESULTS).insertMissing(docs);

export function publishSummary(
  tx: Tx<"ai">,
  { subject, revision, summary, sources, provider, model }: ResultDoc,
): void {
  if (summary === null || !isSubject(subject)) return;
  const aggregate = { aggregateId: keyOf({ subject, revision }) };
  tx.publish(
    "ai.summary_ready",
    { subject, revision, summary, sources, provider, model },
    aggregate,
  );
}

export function publishDanger(tx: Tx<"ai">, found: PayloadOf<"ai.danger_found">): void {
  tx.publish("ai.danger_found", found, { aggregateId: `ticket/${found.ticketId}` });
}

export async function dropSummaries(tx: Tx<"ai">, subject: Subject): Promise<void> {
  const about = {
    "subject.type": subject.type,
    "subject.id": subject.id,
    task: "summary" as const,
  };
  await results(tx).deleteMany(about);
}
