/** Measures how the providers of the channels answer. */
import type { Backbone } from "#backbone";
import { earlier, HOUR_MS, MINUTE_MS } from "#backbone/basics";
import type { Sender } from "../channels/channel.ts";
import { OUTSIDE, type OutsideChannel } from "../channels/schemas.ts";
import { AddressDeadError, RefusedError, ThrottledError } from "../errors.ts";
import { failures } from "./failures.ts";

type Metrics = Backbone["metrics"];

function outcomeOf(error: unknown): string {
  if (error === undefined) return "sent";
  if (error instanceof AddressDeadError) return "address_dead";
  if (error instanceof ThrottledError) return "throttled";
  return error instanceof RefusedError ? "refused" : "outage";
}

export const countAttempt = (
  metrics: Metrics,
  channel: OutsideChannel,
  error?: unknown,
): void =>
  metrics.increment("channel.attempts.total", { channel, outcome: outcomeOf(error) });

/** Counts the attempts of a sender that has a provider. One with a receipt is counted once its result is known. */
export function counted(sender: Sender, metrics: Metrics): Sender {
  if (sender.perSecond === null) return sender;
  return {
    ...sender,
    send(message) {
      const sending = sender.send(message);
      (sending as Promise<unknown>).then(
        (receipt) => {
          if (typeof receipt !== "string") countAttempt(metrics, sender.channel);
        },
        (error: unknown) => countAttempt(metrics, sender.channel, error),
      );
      return sending;
    },
  };
}

export async function sampleFailures({
  metrics,
  clock,
  database,
}: Backbone): Promise<void> {
  const failed = failures(database("notifications"));
  metrics.sampleEvery(MINUTE_MS, async () => {
    const recent = {
      failedAt: { $gt: earlier(clock(), HOUR_MS) },
      cause: { $nin: ["ADDRESS_DEAD", "NO_ADDRESS"] },
    };
    for (const channel of OUTSIDE) {
      const count = await failed.countDocuments({ ...recent, channel });
      metrics.set("channel.failures", count, { channel });
    }
  });
}
