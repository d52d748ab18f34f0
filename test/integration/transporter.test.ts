/** Tests the AMQP transporter when nodes join, leave and reconnect. */
import { setTimeout as delay } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { type BrokerOptions, ServiceBroker } from "moleculer";
import { destroyConnection } from "#backbone/support";
import { TcpProxy } from "#harness/proxy";
import { callManagementApi, createUniquePrefix, createVhost } from "#harness/servers";
import { waitFor, withDeadline } from "#harness/waits";
import { AtMostOnceTransporter, buildQueueOptions } from "#shared/node/transporter";
import { deferPerTest, setUp } from "../support/fixtures/set-up.ts";

const vhost = await setUp(async (defer) => {
  const vhost = await createVhost();
  defer(vhost.dispose);
  return vhost;
});
const afterTest = deferPerTest();
const { rabbitmq_version } = await callManagementApi("GET", "/api/overview");

const createTransporter = (url = vhost.amqpUrl): AtMostOnceTransporter =>
  new AtMostOnceTransporter({ url: [url], socketOptions: {} });
/** Moleculer's own transporter, whose queues have other options. RabbitMQ 4 rejects them unless they are durable. */
const plainTransporter = () => ({
  type: "AMQP",
  options: {
    url: vhost.amqpUrl,
    queueOptions: { durable: !rabbitmq_version.startsWith("3.") },
  },
});

/** Creates a node whose action `{nodeID}.name` returns `name`. */
function createNode(
  namespace: string,
  nodeID: string,
  transporter: object,
  name = nodeID,
): ServiceBroker {
  const broker = new ServiceBroker({
    namespace,
    nodeID,
    transporter,
    logger: false,
    skipProcessEventRegistration: true,
    transit: { disableReconnect: true },
    // Heartbeats are effectively turned off, so that no test can depend on them.
    heartbeatInterval: 3_600,
    heartbeatTimeout: 3_600,
    registry: { stopDelay: 0 },
  } as BrokerOptions);
  broker.createService({ name: nodeID, actions: { name: () => name } });
  afterTest(() => broker.stop());
  return broker;
}

async function start(...args: Parameters<typeof createNode>): Promise<ServiceBroker> {
  const broker = createNode(...args);
  await broker.start();
  return broker;
}

async function callName(caller: ServiceBroker, nodeID: string): Promise<unknown> {
  await caller.waitForServices(nodeID, 30_000, 20);
  return caller.call(`${nodeID}.name`);
}

async function createProxiedTransporter(): Promise<{
  proxy: TcpProxy;
  transporter: AtMostOnceTransporter;
}> {
  const proxy = await TcpProxy.to(vhost.amqpUrl);
  afterTest(() => proxy.close());
  return { proxy, transporter: createTransporter(proxy.through(vhost.amqpUrl)) };
}

async function listQueues(namespace: string, nodeID: string) {
  const queues: { name: string; durable: boolean; exclusive: boolean }[] =
    await callManagementApi(
      "GET",
      `/api/queues/${vhost.name}?columns=name,durable,exclusive`,
    );
  return queues.filter(
    ({ name }) => name.includes(namespace) && name.endsWith(`.${nodeID}`),
  );
}

describe("AMQP transporter", () => {
  it("connects three nodes using only queue types that RabbitMQ 4.3 permits", async () => {
    const namespace = createUniquePrefix();
    const ids = ["a", "b", "c"];
    const nodes = await Promise.all(
      ids.map((id) => start(namespace, id, createTransporter())),
    );
    for (const node of nodes)
      expect(await Promise.all(ids.map((id) => callName(node, id)))).toEqual(ids);
    const queues = await listQueues(namespace, "a");
    expect(new Set(queues.map(({ durable, exclusive }) => durable || exclusive))).toEqual(
      new Set([true]),
    );
  });

  it.each([
    ["3.10.8", false],
    ["4.1.3", false],
    ["4.2.5", true],
    ["4.10.0", true],
    ["5.0.0-rc.1", true],
  ])(
    "on RabbitMQ %s, uses durable instead of exclusive queues: %s",
    (version, durable) => {
      expect(buildQueueOptions(version)).toMatchObject({ durable, exclusive: !durable });
    },
  );

  it("a node finishes stopping even if its connection is lost while closing", async () => {
    const transporter = createTransporter();
    const node = await start(createUniquePrefix(), "a", transporter);
    const { connection } = transporter;
    const close = connection.close.bind(connection);
    connection.close = () => {
      const closing = close();
      destroyConnection(connection, new Error("The cable is cut."));
      return closing;
    };
    const stopping = node.stop().then(() => true);
    expect(await withDeadline(20_000, stopping)).toBe(true);
  });

  it("a call to a dead node fails without waiting for a timeout, and succeeds after the node returns", async () => {
    const namespace = createUniquePrefix();
    const { proxy, transporter } = await createProxiedTransporter();
    const [caller] = await Promise.all([
      start(namespace, "a", createTransporter()),
      start(namespace, "b", transporter),
    ]);
    expect(await callName(caller, "b")).toBe("b");
    proxy.cut();
    await waitFor(async () => (await listQueues(namespace, "b")).length === 0, {
      message: "the end of its queues",
    });
    await expect(caller.call("b.name")).rejects.toMatchObject({
      type: "REQUEST_REJECTED",
      code: 503,
    });
    await start(namespace, "b", createTransporter(), "again");
    expect(await callName(caller, "b")).toBe("again");
  });

  it("the connection fails over to the next RabbitMQ host without triggering Moleculer's own reconnect", async () => {
    const namespace = createUniquePrefix();
    const { proxy } = await createProxiedTransporter();
    const url = [proxy.through(vhost.amqpUrl), vhost.amqpUrl];
    const transporter = new AtMostOnceTransporter({ url, socketOptions: {} });
    await start(namespace, "b", transporter);
    await delay(5_100);
    proxy.cut();
    await waitFor(() => transporter.connectionCount === 2, { message: "the next host" });
    expect(await callName(await start(namespace, "a", createTransporter()), "b")).toBe(
      "b",
    );
  });

  it("a restarted node waits until RabbitMQ has dropped its previous connection, and then joins", async () => {
    const namespace = createUniquePrefix();
    const { proxy, transporter } = await createProxiedTransporter();
    await start(namespace, "b", transporter);
    proxy.swallow();
    const returning = createTransporter();
    const starting = start(namespace, "b", returning, "again");
    await waitFor(() => returning.waitsForQueues, { message: "the wait" });
    proxy.cut();
    await starting;
    expect(returning.waitsForQueues).toBe(false);
    expect(await callName(await start(namespace, "a", createTransporter()), "b")).toBe(
      "again",
    );
  });

  it("works with nodes that use Moleculer's own transporter, and takes over a node's id once it has stopped", async () => {
    const namespace = createUniquePrefix();
    const [plain, replaced] = await Promise.all([
      start(namespace, "a", plainTransporter()),
      start(namespace, "b", plainTransporter()),
    ]);
    const transporter = createTransporter();
    const starting = start(namespace, "b", transporter, "updated");
    await waitFor(() => transporter.waitsForQueues, { message: "the wait" });
    expect(await callName(plain, "b")).toBe("b");
    await replaced.stop();
    expect(await callName(await starting, "a")).toBe("a");
    expect(await callName(plain, "b")).toBe("updated");
  });
});
