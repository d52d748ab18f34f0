/** Requests that RabbitMQ may refuse. A refusal closes the channel, so each needs its own. */
import type { Channel } from "amqplib";
import { partOf } from "../util/values/part-of.ts";
import { closeChannel } from "./close-channel.ts";

export const REPLY = {
  accessRefused: 403,
  notFound: 404,
  preconditionFailed: 406,
} as const;

export interface ChannelSource {
  createChannel(): Promise<Channel>;
}

export async function onOwnChannel<R>(
  source: ChannelSource,
  request: (channel: Channel) => Promise<R>,
): Promise<R> {
  const channel = await source.createChannel();
  // The pending call also gets the reason for a closed channel. Without a listener it would be an uncaught 'error'.
  channel.on("error", () => {});
  try {
    return await request(channel);
  } finally {
    await closeChannel(channel);
  }
}

/** For `catch`: turns these replies into undefined, and throws every other error. */
export const ignoreReplies =
  (...codes: number[]) =>
  (error: unknown): undefined => {
    if (!codes.includes(Number(partOf(error, "code")))) throw error;
  };
