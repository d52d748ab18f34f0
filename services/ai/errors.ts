import { conflict, unavailable } from "#backbone/basics";

/**
 * Thrown if the AI provider is unreachable, overloaded or misconfigured, or if the daily token budget is used up. The
 * same request may succeed after `retryMs`.
 */
export class AiUnavailableError extends unavailable(
  "AI_AWAY",
  (reason: string, _retryMs: number) => `AI is currently unavailable: ${reason}.`,
  (_, retryMs) => ({ retryAfter: Math.ceil(retryMs / 1000) }),
) {
  readonly retryMs: number;
  constructor(reason: string, retryMs: number) {
    super(reason, retryMs);
    this.retryMs = retryMs;
  }
}
/** Thrown if the AI provider's response is unusable, for example because it does not match the requested schema. */
export const AiAnswerError = unavailable(
  "AI_ANSWER_INVALID",
  (reason: string) => `AI returned an unusable answer: ${reason}.`,
);
export const NothingToSummariseError = conflict(
  "NOTHING_TO_SUMMARISE",
  "This text is too short to be summarised.",
);
