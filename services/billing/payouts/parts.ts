/** Payouts' part of the service. */
import { askAgain } from "./ask.ts";
import { onJob } from "./handlers/on-job.ts";
import { onPaymentDisputed } from "./handlers/on-payment-disputed.ts";
import { onQuoteAccepted } from "./handlers/on-quote-accepted.ts";
import { ensurePayoutIndexes } from "./repository.ts";

export const payouts = {
  handlers: {
    ...onQuoteAccepted,
    ...onJob,
    ...onPaymentDisputed,
  },
  jobs: [askAgain],
  indexes: ensurePayoutIndexes,
};
