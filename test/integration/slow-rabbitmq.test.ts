/** Tests that the wait for a starting RabbitMQ tolerates slow responses. */
import { expect, it } from "@jest/globals";
import { TcpProxy } from "#harness/proxy";
import { testServers } from "#harness/servers";
import { waitForRabbit } from "../../cli/servers/rabbitmq-node.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const { amqpUrl, managementUrl } = testServers();
const proxy = await setUp(async (defer) => {
  const proxy = await TcpProxy.to(managementUrl);
  defer(() => proxy.close());
  return proxy;
});

it("waitForRabbit succeeds even if every response takes three seconds", async () => {
  proxy.slow({ latencyMs: 1_500 });
  const { port, password } = new URL(amqpUrl);
  const spec = { ports: { amqp: Number(port), management: proxy.port }, password };
  await expect(waitForRabbit(spec, process.pid)).resolves.toBeUndefined();
});
