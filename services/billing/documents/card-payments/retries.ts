import { type Retry, untilDone } from "#backbone";
import { PaymentsOffError, ProviderRefusedError } from "./errors.ts";

const MAX_FAILURES = 5;

/**
 * The retry policy for jobs that read from a payment provider. Outages are retried without limit. If the provider
 * rejects the request or is not configured, the job gives up once it has failed five times. The next webhook schedules
 * the job again.
 */
export const retryUntilRefused = {
  ...untilDone,
  retryAfter: (failures: number, error: unknown): Retry | null =>
    failures >= MAX_FAILURES &&
    (error instanceof ProviderRefusedError || error instanceof PaymentsOffError)
      ? null
      : untilDone.retryAfter(failures),
};
