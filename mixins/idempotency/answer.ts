/** The stored response to a command with an idempotency key. */
import type { Collection, Db } from "mongodb";
import { oncePerTurn } from "../mongo/batching/once-per-turn.ts";
import { ownCollection } from "../mongo/own-collection.ts";

export const IDEMPOTENCY = "idempotency";

export interface AnswerDoc {
  /** SHA-256 of caller, action and key. */
  _id: string;
  /** SHA-256 of the params. */
  hash: string;
  /** JSON of the result, returned unchanged; or `ERASED_ANSWER`. */
  answer: string;
  /** The caller. Absent in responses of earlier versions. */
  actorId?: string;
  /** The encrypted JSON of a `sealed` response. `answer` is then `ERASED_ANSWER`. */
  sealed?: string;
  /** Of an action that may go on after its commit (`progress.ts`). Absent: the answer is final. */
  state?: "running" | "finished" | "failed";
  heartbeats?: number;
  /** Used by the TTL index. */
  at: Date;
}
/**
 * Replaces a response that contained a secret or named a deleted person. It is not valid JSON, so no real response can
 * equal it.
 */
export const ERASED_ANSWER = "erased";

export const serializeAnswer = (value: unknown): string =>
  JSON.stringify(value) ?? "null";

export const answers = (db: Db): Collection<AnswerDoc> =>
  ownCollection<AnswerDoc>(db, IDEMPOTENCY);

const readAnswers = oncePerTurn(async (db, ids: string[]) => {
  const docs = await answers(db)
    .find({ _id: { $in: ids } })
    .toArray();
  return new Map(docs.map((doc) => [doc._id, doc]));
});

/** Simultaneous calls share one read. */
export const readAnswer = async (db: Db, id: string): Promise<AnswerDoc | undefined> =>
  (await readAnswers(db, id)).get(id);
