import { type Retry, untilDone } from "#backbone";
import { PaymentsOffError, ProviderRefusedError } from "./errors.ts";

const MAX_FAILURES = 5;

/**
 * The retry policy for jobs that read from a payment provider. Outages are retried without limit. From the fifth
 * failure on, the job ends if the provider rejects the request or is not configured. The next webhook starts the job
 * again.
 */
export const retryUntilRefused = {
  ...untilDone,
  retryAfter: (failures: number, error: unknown): Retry | null =>
    failures >= MAX_FAILURES &&
    (error instanceof ProviderRefusedError || error instanceof PaymentsOffError)
      ? null
      : untilDone.retryAfter(failures),
};
