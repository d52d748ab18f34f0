import type { HandlersOf } from "#backbone";
import { findErasedIds } from "#backbone/support";
import { activeAccounts } from "../connected-accounts/accounts.ts";
import { ask, askLater } from "./request-payment.ts";

export const onQuoteAccepted = {
  /** Requests a payment that expires with the hold on the provider's time slot. */
  "quote.accepted": async ({ payload }, tx) => {
    if (payload.onAccount) return;
    const { quoteId, customerId, buildingId, amount, currency, payBefore } = payload;
    if (customerId === null || (await findErasedIds(tx, [customerId])).has(customerId))
      return;
    const subject = { type: "quote" as const, id: quoteId };
    const [account] = await activeAccounts(tx, [payload.providerUserId]);
    const charge = {
      subject,
      payerId: customerId,
      buildingId,
      amount,
      currency,
      expiresAt: new Date(payBefore),
      ...(account && { isForTransfer: true as const }),
    };
    if (!(await ask(tx, charge))) await tx.schedule(askLater(charge));
  },
} satisfies HandlersOf<"billing">;
