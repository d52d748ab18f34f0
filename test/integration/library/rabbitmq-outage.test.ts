/** Tests that every wait for RabbitMQ has an end, and that a node without RabbitMQ blocks no other node. */
import { expect, it } from "@jest/globals";
import { consumerMixin } from "#backbone";
import { TcpProxy } from "#harness/proxy";
import { waitFor } from "#harness/waits";
import { EventConnection } from "../../../mixins/base/amqp/connection.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const { ground, proxy, url, connect } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const proxy = await TcpProxy.to(ground.options.amqpUrl, 5672);
  defer(() => proxy.close());
  const url = proxy.through(ground.options.amqpUrl);
  const connect = async (options) => {
    const logger = { info() {}, warn() {} };
    // The heartbeat is very long, so that the library's own timeouts must end each wait.
    const connection = new EventConnection({
      url: `${url}?heartbeat=600`,
      name: "test",
      logger,
      ...options,
    });
    defer(() => connection.stop());
    await connection.start();
    return connection;
  };
  return { ground, proxy, url, connect };
});

it("reconnects if the connection breaks while a channel is being closed during setup", async () => {
  let setups = 0;
  const connection = await connect({
    async setup(model) {
      const channel = await model.createChannel();
      if (++setups === 1) proxy.reset();
      await channel.close();
    },
  });
  expect([setups, connection.connected]).toEqual([2, true]);
});

it("detects an unresponsive RabbitMQ, rejects the pending requests, and reconnects", async () => {
  const connection = await connect({ replyTimeoutMs: 2_000 });
  const channel = await connection.createChannel();
  proxy.swallow();
  const replies = Promise.allSettled([
    channel.checkExchange("amq.topic"),
    connection.createConfirmChannel(),
  ]);
  await waitFor(() => connection.stalled, { message: "the stall", everyMs: 10 });
  expect((await replies).map(({ status }) => status)).toEqual(["rejected", "rejected"]);
  expect(connection.connected).toBe(false);
  proxy.restore();
  await connection.createChannel();
  expect([connection.connected, connection.stalled]).toEqual([true, false]);
});

it("a relay that has lost RabbitMQ gives up the lease to a connected relay", async () => {
  const consumes = {
    "order.placed": (_, tx) => tx.collection("shipments").insertOne({}),
  };
  const services = () => [{ name: "shipping", mixins: [consumerMixin()], consumes }];
  const disconnectedNode = await ground.start(services(), { amqpUrl: url });
  const state = async () => (await disconnectedNode.call("relay.status")).state;
  await waitFor(async () => (await state()) === "holder", { message: "the lease" });
  const connectedNode = await ground.start(services());
  proxy.cut();
  await connectedNode
    .getLocalService("shipping")
    .transaction(null, async (tx) => tx.publish("order.placed", {}));
  await waitFor(async () => (await ground.all("shipping", "shipments")).length === 1, {
    message: "the shipment",
  });
  expect(await state()).toBe("standby");
});
