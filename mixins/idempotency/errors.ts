import { conflict, invalid } from "../base/util/errors/errors.ts";

/** Thrown if the idempotency key has already been used with different parameters. */
export const KeyReusedError = invalid(
  "IDEMPOTENCY_KEY_REUSED",
  "This Idempotency-Key was used with a different body. Use a new key for a new command.",
);
/** Thrown if the first request with this idempotency key is still running. */
export const KeyInUseError = conflict(
  "IDEMPOTENCY_KEY_IN_USE",
  "A request with this Idempotency-Key is still running. Repeat it in a moment.",
  { retryAfter: 1 },
);
/**
 * Thrown if the command has already been executed, but its stored response was erased because it mentioned a deleted
 * person.
 */
export const AnswerErasedError = conflict(
  "IDEMPOTENCY_ANSWER_ERASED",
  "The command with this Idempotency-Key was executed, but its response has been deleted because it named somebody who has left.",
);
/** Thrown if the command has already been executed, but its response contained a secret, and so was never stored. */
export const AnswerShownOnceError = conflict(
  "IDEMPOTENCY_ANSWER_SHOWN_ONCE",
  "The command with this Idempotency-Key was executed. Its response contained a secret and can't be shown again. Use a new key for a new secret.",
);
/** Thrown if the first call with this idempotency key has committed its transaction, and has failed afterwards. */
export const ActionIncompleteError = conflict(
  "IDEMPOTENCY_ACTION_INCOMPLETE",
  "The command with this Idempotency-Key saved a change and then failed, so it is not repeated. Check what it has left.",
);
