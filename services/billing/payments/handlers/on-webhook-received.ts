import type { HandlersOf } from "#backbone";
import { noticeAccount } from "../../connect/follow-account.ts";
import { noticeBalance } from "../../connect/read-balance.ts";
import { lookAt } from "../look.ts";
import type { PaymentDoc } from "../model.ts";
import { PAYMENTS } from "../repository.ts";
import { WEBHOOKS, type WebhookDoc } from "../webhooks.ts";

export const onWebhookReceived = {
  /** A webhook only triggers a poll of the provider, so reordering and duplicates are harmless. */
  "webhook.received": async ({ payload }, tx, { deps }) => {
    const { webhookId, provider, type, paymentId, ref, account, createdAt } = payload;
    const lag = Math.max(0, tx.now.getTime() - Date.parse(createdAt)) / 1000;
    tx.afterCommit(() => deps.metrics.observe("webhooks.lag.seconds", lag, { provider }));
    const payments = tx.collection<PaymentDoc>(PAYMENTS);
    const byRef = ref !== null && (await payments.findOne({ "provider.ref": ref }));
    const payment =
      byRef || (paymentId !== null && (await payments.findOne({ _id: paymentId })));
    const purse = { name: provider, account };
    const isHandled =
      payment ||
      (type.startsWith("account.") && (await noticeAccount(tx, purse))) ||
      (type.startsWith("payout.") && (await noticeBalance(tx, purse)));
    const status = isHandled ? "handled" : "ignored";
    await tx
      .collection<WebhookDoc>(WEBHOOKS)
      .updateOne({ _id: webhookId }, { $set: { status } });
    if (payment) await tx.reschedule(lookAt(payment, tx.now));
  },
} satisfies HandlersOf<"billing">;
