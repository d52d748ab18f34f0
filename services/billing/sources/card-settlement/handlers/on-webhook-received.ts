import type { HandlersOf } from "#backbone";
import { buildPollJob } from "../../../documents/card-payments/poll-job.ts";
import { payments } from "../../../documents/card-payments/repository.ts";
import { webhooks } from "../../../documents/card-payments/webhooks.ts";
import { pollAccountNow } from "../../connected-accounts/poll-account.ts";
import { readBalanceNow } from "../../connected-accounts/read-balance.ts";

export const onWebhookReceived = {
  /**
   * Schedules an immediate poll of the payment or account that a webhook names. The poll fetches the current state, so
   * duplicate or reordered webhooks are harmless.
   */
  "webhook.received": async ({ payload }, tx, { deps }) => {
    const { webhookId, provider, type, paymentId, ref, account, createdAt } = payload;
    const lagSeconds = Math.max(0, tx.now.getTime() - Date.parse(createdAt)) / 1000;
    tx.afterCommit(() =>
      deps.metrics.observe("webhooks.lag.seconds", lagSeconds, { provider }),
    );
    const paymentByRef =
      ref !== null && (await payments(tx).findOne({ "provider.ref": ref }));
    const payment =
      paymentByRef ||
      (paymentId !== null && (await payments(tx).findOne({ _id: paymentId })));
    const providerAccount = { name: provider, account };
    const isHandled =
      payment ||
      (type.startsWith("account.") && (await pollAccountNow(tx, providerAccount))) ||
      (type.startsWith("payout.") && (await readBalanceNow(tx, providerAccount)));
    const status = isHandled ? "handled" : "ignored";
    await webhooks(tx).updateOne({ _id: webhookId }, { $set: { status } });
    if (payment) await tx.reschedule(buildPollJob(payment, tx.now));
  },
} satisfies HandlersOf<"billing">;
