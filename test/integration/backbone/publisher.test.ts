/** Tests the publisher that waits for confirms, against a real RabbitMQ that rejects messages. */
import { describe, expect, it } from "@jest/globals";
import amqp from "amqplib";
import { buildTopology, EventConnection } from "#backbone/operations";
import { defineConsumerContract, producerContract } from "#harness/probe-domain";
import { TcpProxy } from "#harness/proxy";
import { createVhost } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { createRegistry } from "#shared/domain/registry";
import { ConfirmedPublisher, type Outcome } from "../../../mixins/base/amqp/publisher.ts";
import {
  assertTopology,
  TopologyMismatchError,
} from "../../../mixins/base/amqp/topology.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const silent = { info: () => {}, warn: () => {} };

const { vhost, connection, bare, channel } = await setUp(async (defer) => {
  const vhost = await createVhost();
  defer(() => vhost.dispose());
  const connection = new EventConnection({
    url: vhost.amqpUrl,
    name: "test",
    logger: silent,
    setup: async () => {},
  });
  defer(() => connection.stop());
  await connection.start();
  const bare = await amqp.connect(vhost.amqpUrl);
  defer(() => bare.close());
  const channel = await bare.createChannel();
  return { vhost, connection, bare, channel };
});

describe("publishing with confirms", () => {
  const warnings: string[] = [];
  const message = (routingKey: string, n = 0) => ({
    exchange: "",
    routingKey,
    content: Buffer.from(JSON.stringify({ n })),
    options: { messageId: `m-${n}`, mandatory: true, deliveryMode: 2 },
  });

  const startPublisher = (options: object = {}): ConfirmedPublisher => {
    const newPublisher = new ConfirmedPublisher({
      connection,
      logger: { warn: (line) => void warnings.push(line) },
      ...options,
    });
    newPublisher.start();
    return newPublisher;
  };

  it("only the messages that a full queue rejects are reported as refused, and the others are sent once", async () => {
    await channel.assertQueue("full.q", {
      arguments: { "x-max-length": 1, "x-overflow": "reject-publish" },
    });
    const publisher = startPublisher({ confirmTimeoutMs: 300_000 });
    expect(await publisher.publishAndWait(message("full.q", 1))).toEqual({
      kind: "routed",
    });
    await channel.assertQueue("roomy.q");
    const outcomes = await Promise.all(
      Array.from({ length: 100 }, (_, n) =>
        publisher.publishAndWait(message(n % 10 === 0 ? "full.q" : "roomy.q", n)),
      ),
    );
    expect(outcomes.filter(({ kind }) => kind !== "routed")).toEqual(
      Array(10).fill({ kind: "refused", routingKey: "full.q" }),
    );
    expect((await channel.checkQueue("roomy.q")).messageCount).toBe(90);
    await channel.purgeQueue("full.q");
    expect(await publisher.publishAndWait(message("full.q", 2))).toEqual({
      kind: "routed",
    });
    await publisher.stop();
  });

  it("fails only the message that makes RabbitMQ close the channel", async () => {
    await channel.assertQueue("strict.q");
    const publisher = startPublisher();
    const outcomes = await Promise.all(
      Array.from({ length: 20 }, (_, n) => {
        const { options, ...rest } = message("strict.q", n);
        const sender = n === 7 && { userId: "somebody-else" };
        return publisher.publishAndWait({ ...rest, options: { ...options, ...sender } });
      }),
    );
    expect(outcomes.splice(7, 1)).toEqual([
      { kind: "failed", reason: expect.stringContaining("user_id") },
    ]);
    expect(outcomes).toEqual(Array(19).fill({ kind: "routed" }));
    await publisher.stop();
  });

  it("reports the right outcome for each message when routed and unroutable messages are mixed", async () => {
    await channel.assertQueue("some.q");
    const publisher = startPublisher({ window: 50 });
    const outcomes = await Promise.all(
      Array.from({ length: 300 }, (_, n) =>
        publisher.publishAndWait(message(n % 3 === 0 ? "nobody.q" : "some.q", n)),
      ),
    );
    outcomes.forEach((outcome, n) => {
      expect([n, outcome]).toEqual([
        n,
        { kind: n % 3 === 0 ? "unroutable" : "routed" } satisfies Outcome,
      ]);
    });
    await publisher.stop();
  });

  it("fails only the message that can't be encoded", async () => {
    await channel.assertQueue("other.q");
    const publisher = startPublisher();
    const huge = { ...message("other.q", 1), options: { messageId: "x".repeat(400) } };
    const [bad, good] = await Promise.all([
      publisher.publishAndWait(huge),
      publisher.publishAndWait(message("other.q", 2)),
    ]);
    expect(bad).toMatchObject({ kind: "failed", reason: expect.stringMatching(/./) });
    expect(good).toEqual({ kind: "routed" });
    await publisher.stop();
  });

  it("reopens a channel that RabbitMQ closes, and loses no message in flight", async () => {
    await channel.assertQueue("steady.q");
    const publisher = startPublisher();
    const settled: Outcome[] = [];
    for (let n = 0; n < 100; n++)
      publisher.publish(message("steady.q", n), (outcome) => settled.push(outcome));
    // Publishing to a missing exchange makes RabbitMQ close the channel with a 404.
    publisher.publish(
      { ...message("key", 1_000), exchange: "no.such.exchange" },
      (outcome) => settled.push(outcome),
    );
    await waitFor(() => warnings.some((line) => line.includes("NOT_FOUND")), {
      message: "the closed channel",
    });
    await channel.assertExchange("no.such.exchange", "topic");
    await waitFor(() => settled.length === 101, { message: "all outcomes" });
    expect(settled.filter((outcome) => outcome.kind === "routed")).toHaveLength(100);
    const { messageCount } = await channel.checkQueue("steady.q");
    expect(messageCount).toBeGreaterThanOrEqual(100);
    await publisher.stop();
  });

  it("does not resend messages over a slow link, even if sending all of them exceeds the confirm timeout", async () => {
    await channel.assertQueue("slow.q");
    const proxy = await TcpProxy.to(vhost.amqpUrl);
    proxy.slow({ bytesPerSecond: 64_000 });
    const url = new URL(vhost.amqpUrl);
    url.port = String(proxy.port);
    const slow = new EventConnection({
      url: url.href,
      name: "slow",
      logger: silent,
      setup: async () => {},
    });
    await slow.start();
    // Sending all messages takes 7 s. The timeout is shorter than that, but longer than any stall of a busy machine.
    const publisher = startPublisher({ connection: slow, confirmTimeoutMs: 3_000 });
    const content = Buffer.alloc(1_000, "x");
    const sent = Array.from({ length: 400 }, (_, n) =>
      publisher.publishAndWait({ ...message("slow.q", n), content }),
    );
    expect(new Set((await Promise.all(sent)).map(({ kind }) => kind))).toEqual(
      new Set(["routed"]),
    );
    expect((await channel.checkQueue("slow.q")).messageCount).toBe(400);
    await publisher.stop();
    await slow.stop();
    await proxy.close();
  });

  it("rejects a pending publishAndWait when the publisher is stopped", async () => {
    const disconnected = {
      connected: false,
      blocked: false,
      createConfirmChannel: () => new Promise(() => {}),
    };
    const publisher = startPublisher({
      connection: disconnected as unknown as EventConnection,
    });
    const waiting = publisher.publishAndWait(message("nobody.q", 1));
    await publisher.stop();
    await expect(waiting).rejects.toThrow("stopped");
  });

  it("the start fails if a queue exists with different arguments, and the error names the queue, the difference and a fix", async () => {
    const topology = buildTopology(
      createRegistry([producerContract, defineConsumerContract("search")]),
    );
    const retry = topology.queues.find(({ name }) => name === "search.retry.1s");
    await channel.assertQueue("search.retry.1s", {
      durable: true,
      arguments: { ...retry?.arguments, "x-message-ttl": 7 },
    });
    const mismatch = await assertTopology(bare, topology).catch(
      (error: unknown) => error,
    );
    expect(mismatch).toBeInstanceOf(TopologyMismatchError);
    const { message } = mismatch as Error;
    for (const part of [
      "search.retry.1s",
      "x-message-ttl",
      "7",
      "1000",
      "Remedy",
      "Nothing was changed",
    ])
      expect(message).toContain(part);
    expect((await channel.checkQueue("search.retry.1s")).queue).toBe("search.retry.1s");
  });
});
