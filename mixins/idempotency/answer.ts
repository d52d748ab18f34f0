/**
 * Defines and reads the stored responses of calls with an idempotency key. The stored fields call a response an
 * "answer".
 */
import type { Collection, Db } from "mongodb";
import { batchPerTick } from "../base/mongo/batching/batch-per-tick.ts";
import { libraryCollection } from "../base/mongo/library-collection.ts";

export const IDEMPOTENCY = "idempotency";

export interface ResponseDoc {
  /** The SHA-256 hash of the caller's id, the action's name and the idempotency key. */
  _id: string;
  /** The SHA-256 hash of the call's parameters. It shows whether a key is reused with other parameters. */
  hash: string;
  /** The SHA-256 hash of the stream that the action has read, if the call had no other parameters. */
  streamDigest?: string;
  /** The response as JSON, or `ERASED_RESPONSE` if the response was erased, is encrypted, or was never stored. */
  answer: string;
  /** The JSON of the HTTP status and headers that the action has set in `ctx.meta`, if any. */
  httpMeta?: string;
  /** The id of the caller. It is absent in erased responses. */
  actorId?: string;
  /** The encrypted JSON of a response that contains a secret. If this is set, `answer` is `ERASED_RESPONSE`. */
  sealed?: string;
  /**
   * The state of the action, which may keep running after it has committed its transaction. While it is `running`, the
   * stored response is provisional. If the field is absent, the response is final.
   */
  state?: "running" | "finished" | "failed";
  /** A counter that the running action increases every second, to show that its process is alive. */
  heartbeats?: number;
  /** When the response was stored. A TTL index on this field deletes old responses. */
  at: Date;
}

export type ResponseJson = Pick<ResponseDoc, "answer" | "httpMeta">;

/**
 * Stored in place of a response that contains a secret or mentions a deleted person. It is not valid JSON, so no real
 * response can equal it.
 */
export const ERASED_RESPONSE = "erased";

export const serializeResponse = (value: unknown): string =>
  JSON.stringify(value) ?? "null";

export const responseCollection = (db: Db): Collection<ResponseDoc> =>
  libraryCollection<ResponseDoc>(db, IDEMPOTENCY);

const readResponses = batchPerTick(async (db, ids: string[]) => {
  const docs = await responseCollection(db)
    .find({ _id: { $in: ids } })
    .toArray();
  return new Map(docs.map((doc) => [doc._id, doc]));
});

/** Reads a stored response by its id. Simultaneous calls share one query. */
export const readResponse = async (
  db: Db,
  id: string,
): Promise<ResponseDoc | undefined> => (await readResponses(db, id)).get(id);
