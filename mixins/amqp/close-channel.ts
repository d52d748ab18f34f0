import type { Channel } from "amqplib";
import { Pause } from "../util/time/pause.ts";

/** How long anybody waits for a channel or a connection to close, in milliseconds. */
export const CLOSE_TIMEOUT_MS = 3_000;

/**
 * Resolves when the channel is closed for any reason, or after a short time: a broker in alarm does not reply, and must
 * not hold up a stop.
 */
export async function closeChannel(
  channel: Pick<Channel, "close" | "once">,
): Promise<void> {
  const pause = new Pause();
  const end = (): void => pause.wake();
  const ended = pause.wait(CLOSE_TIMEOUT_MS);
  channel.once("close", end);
  // Closing fails if the connection is already gone, which is fine.
  channel.close().then(end, end);
  await ended;
}
