/**
 * Runs a request on a temporary channel. RabbitMQ closes a channel when it rejects a request, so a request that may
 * fail needs its own channel.
 */
import type { Channel } from "amqplib";
import { getField } from "../util/values/get-field.ts";
import { closeChannel } from "./close-channel.ts";

export const REPLY_CODE = {
  accessRefused: 403,
  notFound: 404,
  preconditionFailed: 406,
} as const;

export interface ChannelSource {
  createChannel(): Promise<Channel>;
}

export async function withTemporaryChannel<R>(
  source: ChannelSource,
  request: (channel: Channel) => Promise<R>,
): Promise<R> {
  const channel = await source.createChannel();
  // Without a listener, a channel error would be an uncaught exception. The pending request rejects with the same
  // error.
  channel.on("error", () => {});
  try {
    return await request(channel);
  } finally {
    await closeChannel(channel);
  }
}

/** Returns a `catch` handler that ignores the errors with these AMQP reply codes, and rethrows every other error. */
export const ignoreReplyCodes =
  (...codes: number[]) =>
  (error: unknown): undefined => {
    if (!codes.includes(Number(getField(error, "code")))) throw error;
  };
