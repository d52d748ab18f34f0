/**
 * Reduces system calls. amqplib writes each message to the socket separately, so this file combines the writes of one
 * tick into a single write. No write is delayed beyond that tick.
 */
import type { Writable } from "node:stream";
import type { ChannelModel } from "amqplib";

/**
 * Patches the connection's socket to combine writes. The socket is not part of amqplib's public API, so nothing happens
 * if it is not found.
 */
export function coalesceWrites({ connection }: ChannelModel): void {
  const { stream } = connection as { stream?: Writable };
  if (!stream) return;
  const write = stream.write.bind(stream);
  let isCorked = false;
  const uncork = (): void => {
    isCorked = false;
    stream.uncork();
  };
  stream.write = ((...args: Parameters<typeof write>) => {
    if (!isCorked) {
      isCorked = true;
      stream.cork();
      process.nextTick(uncork);
    }
    return write(...args);
  }) as typeof stream.write;
}
