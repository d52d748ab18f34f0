import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import { declareCollection } from "#shared/mongo/collection";
import {
  buildInput,
  buildRevisionKey,
  canBeSummarySource,
  hashInput,
  type ResultDoc,
  type TextToAnalyse,
} from "./model.ts";
import type { Subject } from "./subject.ts";

export const RESULTS = "results";
/**
 * The collection that counts the comments of each post. The count determines when the post is summarised automatically.
 */
export const threads = declareCollection<ThreadDoc>("threads");
export interface ThreadDoc {
  /** The id of the post. */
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

/**
 * Returns whether the latest moderation result for this subject was made for exactly this title and text. An edit that
 * changes neither then needs no new analysis.
 */
export async function isAlreadyAnalysed(
  { collection }: Tx<"ai">,
  data: TextToAnalyse,
): Promise<boolean> {
  const filter = {
    "subject.type": data.subject.type,
    "subject.id": data.subject.id,
    task: "moderation" as const,
  };
  const latestResult = await collection<ResultDoc>(RESULTS)
    .find(filter, { sort: { createdAt: -1 }, limit: 1 })
    .next();
  return latestResult?.inputHash === hashInput(buildInput(data));
}

/** Inserts the results whose ids don't exist yet, and returns those results. Existing results are left unchanged. */
export const insertOnce = (
  { collection }: Tx<"ai">,
  docs: readonly ResultDoc[],
): Promise<ResultDoc[]> => collection<ResultDoc>(RESULTS).insertMissing(docs);

export function publishSummary(
  tx: Tx<"ai">,
  { subject, revision, summary, sources, provider, model }: ResultDoc,
): void {
  if (summary === null || !canBeSummarySource(subject)) return;
  const aggregate = { aggregateId: buildRevisionKey({ subject, revision }) };
  tx.publish(
    "ai.summary_ready",
    { subject, revision, summary, sources, provider, model },
    aggregate,
  );
}

export function publishDanger(tx: Tx<"ai">, payload: PayloadOf<"ai.danger_found">): void {
  tx.publish("ai.danger_found", payload, { aggregateId: `ticket/${payload.ticketId}` });
}

export async function dropSummaries(tx: Tx<"ai">, subject: Subject): Promise<void> {
  const filter = {
    "subject.type": subject.type,
    "subject.id": subject.id,
    task: "summary" as const,
  };
  await results(tx).deleteMany(filter);
}
