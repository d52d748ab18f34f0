import { conflict, unavailable } from "#backbone/basics";

/** The provider is unavailable, refuses, or the daily budget is used up. The same work may succeed later. */
export class AiUnavailableError extends unavailable(
  "AI_AWAY",
  (why: string, _retryMs: number) => `AI is currently unavailable: ${why}.`,
  (_, retryMs) => ({ retryAfter: Math.ceil(retryMs / 1000) }),
) {
  readonly retryMs: number;
  constructor(why: string, retryMs: number) {
    super(why, retryMs);
    this.retryMs = retryMs;
  }
}
/** The answer does not match the request. */
export const AiAnswerError = unavailable(
  "AI_ANSWER_INVALID",
  (why: string) => `AI returned an unusable answer: ${why}.`,
);
export const NothingToSummariseError = conflict(
  "NOTHING_TO_SUMMARISE",
  "This text is too short to be summarised.",
);
