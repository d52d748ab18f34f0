/** Records the duration and the outcome of action calls in a histogram. */

import type { Metrics } from "#backbone/support";
import { isAppError } from "#shared/domain/app-error-regenerator";
import "./app-metrics.ts";

/**
 * Returns the `outcome` label for an error. A client error (4xx) counts as "refused" instead of "failed", because the
 * caller can correct it.
 */
const classifyError = (error: unknown): string =>
  isAppError(error) && error.status < 500 ? "refused" : "failed";

export async function timeAction<R>(
  metrics: Metrics,
  action: string,
  call: () => Promise<R>,
): Promise<R> {
  if (!metrics.isEnabled) return call();
  const startedAt = performance.now();
  const recordDuration = (outcome: string): void =>
    metrics.observe("action.seconds", (performance.now() - startedAt) / 1000, {
      action,
      outcome,
    });
  try {
    const result = await call();
    recordDuration("ok");
    return result;
  } catch (error) {
    recordDuration(classifyError(error));
    throw error;
  }
}
