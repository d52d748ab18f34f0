/** Tests reading the depths of RabbitMQ queues. */
import { setImmediate } from "node:timers/promises";
import { describe, expect, it, jest } from "@jest/globals";
import { queueDepths } from "#backbone/operations";

type Connection = Parameters<typeof queueDepths>[0];
const channel = () => ({
  close: jest.fn(async () => {}),
  once: () => {},
  on: () => {},
  checkQueue: async (name: string) => {
    if (name === "gone.q") throw Object.assign(new Error("no such queue"), { code: 404 });
    if (name === "secret.q") throw Object.assign(new Error("refused"), { code: 403 });
    return { messageCount: 2, consumerCount: 1 };
  },
});
const fakeConnection = (createChannel: () => Promise<unknown>, connected = true) =>
  ({ connected, createChannel }) as object as Connection;

describe("queueDepths", () => {
  it("reports every queue, continues on a new channel after a missing queue, and closes that channel", async () => {
    const secondChannel = channel();
    const channels = [channel(), secondChannel];
    const depths = await queueDepths(
      fakeConnection(async () => channels.shift()),
      ["a.q", "gone.q", "b.q"],
    );
    expect(depths).toEqual([
      { name: "a.q", messages: 2, consumers: 1 },
      { name: "gone.q", messages: null, consumers: null },
      { name: "b.q", messages: 2, consumers: 1 },
    ]);
    expect(channels).toEqual([]);
    expect(secondChannel.close).toHaveBeenCalledTimes(1);
  });

  it("names the missing permission if RabbitMQ denies access to a queue", () =>
    expect(
      queueDepths(
        fakeConnection(async () => channel()),
        ["a.q", "secret.q"],
      ),
    ).rejects.toThrow(/denies access to secret\.q\. Remedy: .*read permission/));

  it("fails immediately with 503 while RabbitMQ is disconnected, without opening a channel", async () => {
    const createChannel = jest.fn(async () => channel());
    await expect(
      queueDepths(fakeConnection(createChannel, false), ["a.q"]),
    ).rejects.toMatchObject({
      code: "BROKER_AWAY",
      status: 503,
    });
    expect(createChannel).toHaveBeenCalledTimes(0);
  });

  it("fails after 3 s if RabbitMQ hangs, and closes a channel that opens later", async () => {
    jest.useFakeTimers();
    try {
      const lateChannel = channel();
      let resolveChannel: (value: unknown) => void = () => {};
      const rejection = expect(
        queueDepths(
          fakeConnection(() => new Promise((resolve) => (resolveChannel = resolve))),
          ["a.q"],
        ),
      ).rejects.toThrow("RabbitMQ did not respond within 3 seconds.");
      jest.advanceTimersByTime(3_000);
      await rejection;
      resolveChannel(lateChannel);
      await setImmediate();
      expect(lateChannel.close).toHaveBeenCalledTimes(1);
    } finally {
      jest.useRealTimers();
    }
  });
});
