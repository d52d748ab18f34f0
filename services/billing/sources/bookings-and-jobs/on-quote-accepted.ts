import type { HandlersOf } from "#backbone";
import { findErasedIds } from "#backbone/support";
import { findActiveAccounts } from "../connected-accounts/accounts.ts";
import { buildRetryRequestJob, tryRequestPayment } from "./request-payment.ts";

export const onQuoteAccepted = {
  /**
   * Requests the customer's payment for an accepted quote, unless the job is paid later by bank transfer (`onAccount`).
   * The payment expires when the service provider's time stops being reserved.
   */
  "quote.accepted": async ({ payload }, tx) => {
    if (payload.onAccount) return;
    const { quoteId, customerId, buildingId, amount, currency, payBefore } = payload;
    if (customerId === null || (await findErasedIds(tx, [customerId])).has(customerId))
      return;
    const subject = { type: "quote" as const, id: quoteId };
    const [account] = await findActiveAccounts(tx, [payload.providerUserId]);
    const charge = {
      subject,
      payerId: customerId,
      buildingId,
      amount,
      currency,
      expiresAt: new Date(payBefore),
      ...(account && { isForTransfer: true as const }),
    };
    if (!(await tryRequestPayment(tx, charge)))
      await tx.schedule(buildRetryRequestJob(charge));
  },
} satisfies HandlersOf<"billing">;
