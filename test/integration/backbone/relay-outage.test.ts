/** Tests the relay while RabbitMQ is unreachable. */

import { setTimeout as delay } from "node:timers/promises";
import { describe, it, jest } from "@jest/globals";
import { listUnpublishedIds } from "#harness/outbox";
import { TcpProxy } from "#harness/proxy";
import { waitFor } from "#harness/waits";
import { databaseOf, many, openLab } from "../../support/fixtures/relay.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { lab, proxy } = await setUp(async (defer) => {
  const { testServers } = await import("#harness/servers");
  const proxy = await TcpProxy.to(testServers().amqpUrl, 5672);
  defer(() => proxy.close());
  const lab = await openLab((world) => proxy.through(world.env.AMQP_URL));
  defer(() => lab.dispose());
  defer(() => proxy.restore());
  return { lab, proxy };
});

describe("relay during a RabbitMQ outage", () => {
  const isAllPublished = async (): Promise<boolean> =>
    (await listUnpublishedIds(databaseOf(lab.world))).length === 0;

  it("writes succeed while RabbitMQ is down, and each event takes effect once after it returns", async () => {
    const before = await many(20, lab.create);
    proxy.cut();
    const during = await many(100, lab.create);
    await delay(1_500);
    proxy.restore();
    const ids = [...before, ...during];
    await waitFor(async () => (await lab.effects(ids)) === 120, {
      message: "120 effects",
    });
    await waitFor(isAllPublished, { message: "120 marks" });
  });

  it("the relay abandons a channel whose confirms time out, and publishes all events once the connection works again", async () => {
    const warn = jest.spyOn(lab.broker.getLocalService("relay").logger, "warn");
    proxy.swallow();
    const ids = await many(10, lab.create);
    await waitFor(
      () =>
        warn.mock.calls.some(([line]) => /re-opened: no confirm for \d+ ms/.test(line)),
      { message: "the relay to give up its channel" },
    );
    proxy.restore();
    await waitFor(async () => (await lab.effects(ids)) === 10, {
      message: "ten effects",
    });
    await waitFor(isAllPublished, { message: "ten marks" });
  });
});
