/** Payments' part of the service. */

import type { Db } from "mongodb";
import { followPayment } from "./follow.ts";
import { onBooking } from "./handlers/on-booking.ts";
import { onWebhookReceived } from "./handlers/on-webhook-received.ts";
import { PROVIDER_LANE } from "./look.ts";
import { ensurePaymentIndexes } from "./repository.ts";
import { sendRefund } from "./send-refund.ts";
import { ensureWebhookIndexes } from "./webhooks.ts";

export const payments = {
  handlers: {
    ...onBooking,
    ...onWebhookReceived,
  },
  jobs: [followPayment, sendRefund],
  pools: [{ concurrency: 8, lanes: { [PROVIDER_LANE]: 1 } }],
  indexes: async (db: Db): Promise<void> => {
    await Promise.all([ensurePaymentIndexes(db), ensureWebhookIndexes(db)]);
  },
};
