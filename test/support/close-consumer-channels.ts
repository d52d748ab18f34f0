/** Makes RabbitMQ close the channels on which consumers in this process receive their messages. */
import { mock } from "node:test";
import { expect } from "@jest/globals";
import { Subscription } from "#backbone/operations";
import { waitFor } from "#harness/waits";

/**
 * Calls `send`, which must send the event, and waits until `count` consumers have acknowledged the event. Then asks for
 * a missing queue on each of their channels, because RabbitMQ responds to that by closing the channel.
 */
export async function closeConsumerChannels(
  count: number,
  eventId: string,
  send: () => unknown,
): Promise<void> {
  const ack = mock.method(Subscription.prototype, "ack");
  const listChannels = () =>
    ack.mock.calls.flatMap(({ arguments: [{ message, channel }] }) =>
      message.content.includes(eventId) ? [channel] : [],
    );
  try {
    await send();
    await waitFor(() => listChannels().length === count, { message: "the acks" });
    for (const channel of listChannels())
      await expect(channel.checkQueue("no.such.q")).rejects.toMatchObject({ code: 404 });
  } finally {
    ack.mock.restore();
  }
}
