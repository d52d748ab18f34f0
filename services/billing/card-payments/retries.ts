import { type Retry, untilDone } from "#backbone";
import { PaymentsOffError, ProviderRefusedError } from "./errors.ts";

const MAX_REFUSALS = 5;

/**
 * For jobs that read from a provider. An outage is waited out. A refusal, or a provider that is no longer set up, ends
 * the job; the next webhook starts it again.
 */
export const untilRefused = {
  ...untilDone,
  retryAfter: (failures: number, error: unknown): Retry | null =>
    failures >= MAX_REFUSALS &&
    (error instanceof ProviderRefusedError || error instanceof PaymentsOffError)
      ? null
      : untilDone.retryAfter(failures),
};
