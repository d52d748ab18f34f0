import type { Channel } from "amqplib";
import { Pause } from "../util/time/pause.ts";

/** The maximum time to wait for a channel or a connection to close. */
export const CLOSE_TIMEOUT_MS = 3_000;

/**
 * Closes a channel, and waits at most 3 seconds for that. RabbitMQ does not reply during a memory or disk alarm, which
 * must not block a shutdown.
 */
export async function closeChannel(
  channel: Pick<Channel, "close" | "once">,
): Promise<void> {
  const pause = new Pause();
  const stopWaiting = (): void => pause.wake();
  const closedOrTimedOut = pause.wait(CLOSE_TIMEOUT_MS);
  channel.once("close", stopWaiting);
  // An error is ignored, because closing fails if the connection is already closed.
  channel.close().then(stopWaiting, stopWaiting);
  await closedOrTimedOut;
}
