import type { Channel } from "amqplib";
import { inTime } from "../time/in-time.ts";

const CLOSE_MS = 5_000;

/**
 * Resolves when the channel is closed for any reason, or at the deadline.
 * amqplib's own `close` waits for the broker's response, which
 * never comes if the connection is lost first. A relay that had been suspended for 30 s hung here.
 */
export async function closeChannel(
  channel: Pick<Channel, "close" | "once">,
): Promise<void> {
  const gone = new Promise<void>((resolve) => channel.once("close", () => resolve()));
  // Closing fails if the connection is already gone, which is fine.
  const closing = Promise.race([channel.close(), gone]);
  const late = () => new Error("RabbitMQ did not confirm the close.");
  await inTime(CLOSE_MS, closing, late).catch(() => {});
}
