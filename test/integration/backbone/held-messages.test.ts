/** Tests that queue lengths include the retries that RabbitMQ holds because it can't forward them. */
import { describe, expect, it, jest } from "@jest/globals";
import amqp from "amqplib";
import { queueDepths } from "#backbone/operations";
import { createVhost, testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { createHeldMessageCounter } from "../../../mixins/base/amqp/held-messages.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { amqpUrl, connection } = await setUp(async (defer) => {
  const { amqpUrl, dispose } = await createVhost();
  defer(dispose);
  const connection = await amqp.connect(amqpUrl);
  defer(() => connection.close());
  return { amqpUrl, connection };
});
const { managementUrl } = testServers();

it("many queues are read on several channels at once, and reported in their order", async () => {
  const names = Array.from({ length: 30 }, (_, index) => `many-${index}.q`);
  const channel = await connection.createChannel();
  for (const name of names.slice(1)) await channel.assertQueue(name, { exclusive: true });
  const createChannel = jest.fn(() => connection.createChannel());
  const depths = await queueDepths({ connected: true, createChannel }, names);
  expect(depths.map(({ name, messages }) => [name, messages])).toEqual(
    names.map((name, index) => [name, index === 0 ? null : 0]),
  );
  expect(createChannel.mock.calls.length).toBeGreaterThan(2);
});

describe("retries that RabbitMQ can't forward", () => {
  it("a retry that RabbitMQ can't forward is still counted in the length of its retry queue", async () => {
    const channel = await connection.createConfirmChannel();
    // RabbitMQ holds the expired message, because its dead-letter target `lab.q` does not exist.
    await channel.assertQueue("lab.retry.1s", {
      arguments: {
        "x-queue-type": "quorum",
        "x-message-ttl": 1,
        "x-overflow": "reject-publish",
        "x-dead-letter-strategy": "at-least-once",
        "x-dead-letter-exchange": "",
        "x-dead-letter-routing-key": "lab.q",
      },
    });
    channel.sendToQueue("lab.retry.1s", Buffer.from("held"));
    await channel.waitForConfirms();
    const countHeld = () =>
      createHeldMessageCounter({ managementUrl, amqpUrl, logger: console })();
    await waitFor(async () => (await countHeld()).get("lab.retry.1s") === 1, {
      message: "RabbitMQ's next statistics",
      everyMs: 250,
    });
    const amqpConnection = {
      connected: true,
      createChannel: () => connection.createChannel(),
    };
    expect(await queueDepths(amqpConnection, ["lab.retry.1s"])).toMatchObject([
      { messages: 0 },
    ]);
    expect(
      await queueDepths(amqpConnection, ["lab.retry.1s", "lab.q"], countHeld),
    ).toMatchObject([{ messages: 1 }, { messages: null }]);
  });

  it.each([
    ["responds with 401", managementUrl.replace("//", "//nobody:wrong@"), amqpUrl],
    ["must use https", managementUrl, amqpUrl.replace("amqp:", "amqps:")],
    ["is not a URL", "rabbit", amqpUrl],
  ])(
    "such retries are not counted, and one warning is logged, if RabbitMQ's management URL %s",
    async (reason, managementUrl, amqpUrl) => {
      const warnings: unknown[] = [];
      const logger = { warn: (line: unknown) => void warnings.push(line) };
      const countHeld = createHeldMessageCounter({ managementUrl, amqpUrl, logger });
      expect([(await countHeld()).size, (await countHeld()).size]).toEqual([0, 0]);
      expect(warnings).toEqual([expect.stringContaining(reason)]);
    },
  );
});
