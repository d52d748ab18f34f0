import { conflict, invalid } from "../util/errors/errors.ts";

/** The key was used for a different command. */
export const KeyReusedError = invalid(
  "IDEMPOTENCY_KEY_REUSED",
  "This Idempotency-Key was used with a different body. Use a new key for a new command.",
);
/** The first request with this key is still running. */
export const KeyInUseError = conflict(
  "IDEMPOTENCY_KEY_IN_USE",
  "A request with this Idempotency-Key is still running. Repeat it in a moment.",
  { retryAfter: 1 },
);
/** The command was executed and must not be repeated. */
export const AnswerErasedError = conflict(
  "IDEMPOTENCY_ANSWER_ERASED",
  "The command with this Idempotency-Key was executed, but its response has been deleted because it named somebody who has left.",
);
/** The command was executed, and its response was never stored. */
export const AnswerShownOnceError = conflict(
  "IDEMPOTENCY_ANSWER_SHOWN_ONCE",
  "The command with this Idempotency-Key was executed. Its response contained a secret and can't be shown again. Use a new key for a new secret.",
);
/** The action has committed its transaction, and failed afterwards. */
export const ActionIncompleteError = conflict(
  "IDEMPOTENCY_ACTION_INCOMPLETE",
  "The command with this Idempotency-Key saved a change and then failed, so it is not repeated. Check what it has left.",
);
