/** Metrics about the attempts to send messages through each channel's provider, and about their failures. */
import type { Backbone } from "#backbone";
import { earlier, HOUR_MS, MINUTE_MS } from "#backbone/basics";
import type { Sender } from "../channels/channel.ts";
import { EXTERNAL_CHANNELS, type ExternalChannel } from "../channels/schemas.ts";
import { AddressDeadError, RefusedError, ThrottledError } from "../errors.ts";
import { failures } from "./failures.ts";

type Metrics = Backbone["metrics"];

function toOutcomeLabel(error: unknown): string {
  if (error === undefined) return "sent";
  if (error instanceof AddressDeadError) return "address_dead";
  if (error instanceof ThrottledError) return "throttled";
  return error instanceof RefusedError ? "refused" : "outage";
}

export const countAttempt = (
  metrics: Metrics,
  channel: ExternalChannel,
  error?: unknown,
): void =>
  metrics.increment("channel.attempts.total", {
    channel,
    outcome: toOutcomeLabel(error),
  });

/**
 * Wraps a sender so that its attempts are counted in a metric. The built-in sender, which only stores messages, is
 * returned unchanged. If a provider only queues a message, the attempt is counted later, by the job that polls for the
 * result.
 */
export function withAttemptMetrics(sender: Sender, metrics: Metrics): Sender {
  if (sender.perSecond === null) return sender;
  return {
    ...sender,
    send(message) {
      const sendResult = sender.send(message);
      (sendResult as Promise<unknown>).then(
        (providerMessageId) => {
          if (typeof providerMessageId !== "string")
            countAttempt(metrics, sender.channel);
        },
        (error: unknown) => countAttempt(metrics, sender.channel, error),
      );
      return sendResult;
    },
  };
}

export async function sampleFailures({
  metrics,
  clock,
  database,
}: Backbone): Promise<void> {
  const collection = failures(database("notifications"));
  metrics.sampleEvery(MINUTE_MS, async () => {
    const recentFilter = {
      failedAt: { $gt: earlier(clock(), HOUR_MS) },
      cause: { $nin: ["ADDRESS_DEAD", "NO_ADDRESS"] },
    };
    for (const channel of EXTERNAL_CHANNELS) {
      const count = await collection.countDocuments({ ...recentFilter, channel });
      metrics.set("channel.failures", count, { channel });
    }
  });
}
