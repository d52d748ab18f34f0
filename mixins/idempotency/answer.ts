/** The stored response to a command with an idempotency key. */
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
  /** Used by the TTL index. */
  at: Date;
}
/**
 * Replaces a response that contained a secret or named a deleted person. It is not valid JSON, so no real response can
 * equal it.
 */
export const ERASED_ANSWER = "erased";
