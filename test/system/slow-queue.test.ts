/**
 * Tests that `settled` does not mistake a slow queue for an empty one. If a quorum queue takes more than 250 ms to
 * respond, RabbitMQ reports that it has no messages and no consumers.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { consumerMixin } from "#backbone";
import { settled } from "#backbone/testing";
import { ROOT } from "#harness/root";
import { testServers } from "#harness/servers";
import { startRabbit } from "../../cli/servers/rabbitmq.ts";
import { rabbitmqctl } from "../../cli/servers/rabbitmq-node.ts";
import { libraryGround } from "../integration/library/ground.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const { node, control } = await setUp(async (defer) => {
  const dataDir = mkdtempSync(join(tmpdir(), "residents-slow-queue-"));
  defer(() => rmSync(dataDir, { recursive: true, force: true }));
  const binDir = join(ROOT, ".data", "bin");
  const rabbit = await startRabbit({ dataDir, binDir, port: 8_672 });
  defer(() => rabbit.stop());
  const ground = await libraryGround(defer, {
    ...testServers(),
    amqpUrl: rabbit.url,
    managementUrl: new URL(rabbit.managementUrl).origin,
  });
  const consumes = { "order.placed": async () => {} };
  return {
    node: await ground.start([{ name: "shipping", mixins: [consumerMixin()], consumes }]),
    control: (step, queue) =>
      rabbitmqctl(rabbit.spec, [
        "eval",
        `[ok] = [sys:${step}(amqqueue:get_pid(Q)) || Q <- rabbit_amqqueue:list(), element(4, amqqueue:get_name(Q)) =:= <<"${queue}">>].`,
      ]),
  };
});

it.each(["shipping.q", "shipping.dlq"])(
  "`settled()` reports the frozen RabbitMQ queue %s as not responding, instead of as empty",
  async (queue) => {
    await settled(node);
    await control("suspend", queue);
    const outcome = await settled(node, { deadlineMs: 2_000 }).catch(({ busy }) => busy);
    await control("resume", queue);
    expect(outcome).toEqual([`${queue} does not answer`]);
    await settled(node);
  },
);
