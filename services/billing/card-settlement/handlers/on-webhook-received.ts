import type { HandlersOf } from "#backbone";
import { lookAt } from "../../card-payments/look.ts";
import { payments } from "../../card-payments/repository.ts";
import { webhooks } from "../../card-payments/webhooks.ts";
import { noticeAccount } from "../../connected-accounts/follow-account.ts";
import { noticeBalance } from "../../connected-accounts/read-balance.ts";

export const onWebhookReceived = {
  /** A webhook only triggers a poll of the provider, so reordering and duplicates are harmless. */
  "webhook.received": async ({ payload }, tx, { deps }) => {
    const { webhookId, provider, type, paymentId, ref, account, createdAt } = payload;
    const lag = Math.max(0, tx.now.getTime() - Date.parse(createdAt)) / 1000;
    tx.afterCommit(() => deps.metrics.observe("webhooks.lag.seconds", lag, { provider }));
    const byRef = ref !== null && (await payments(tx).findOne({ "provider.ref": ref }));
    const payment =
      byRef || (paymentId !== null && (await payments(tx).findOne({ _id: paymentId })));
    const purse = { name: provider, account };
    const isHandled =
      payment ||
      (type.startsWith("account.") && (await noticeAccount(tx, purse))) ||
      (type.startsWith("payout.") && (await noticeBalance(tx, purse)));
    const status = isHandled ? "handled" : "ignored";
    await webhooks(tx).updateOne({ _id: webhookId }, { $set: { status } });
    if (payment) await tx.reschedule(lookAt(payment, tx.now));
  },
} satisfies HandlersOf<"billing">;
