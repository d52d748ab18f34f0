/** Measures the duration and result of action calls. */

import type { Metrics } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import "./app-metrics.ts";

/** Errors that the caller can correct do not count as failures. */
const outcomeOf = (error: unknown): string =>
  isAppError(error) && error.status < 500 ? "refused" : "failed";

export async function timeAction<R>(
  metrics: Metrics,
  action: string,
  call: () => Promise<R>,
): Promise<R> {
  if (!metrics.isEnabled) return call();
  const since = performance.now();
  const ended = (outcome: string): void =>
    metrics.observe("action.seconds", (performance.now() - since) / 1000, {
      action,
      outcome,
    });
  try {
    const result = await call();
    ended("ok");
    return result;
  } catch (error) {
    ended(outcomeOf(error));
    throw error;
  }
}
