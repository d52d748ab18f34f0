/** Tests bulk operations, stale bindings and the console's route in an application that uses only the library. */
import { expect, it } from "@jest/globals";
import ApiGateway from "moleculer-web";
import { consumerMixin, outboxMixin } from "#backbone";
import { consoleRoute, operationsService } from "#backbone/operations";
import { testServers } from "#harness/servers";
import { waitFor } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const AUTH_RESULTS = {
  ida: { id: "ida" },
  guest: { id: "guest", readOnly: true },
  nameless: true,
};
async function authorize({ headers: { authorization } }, res) {
  if (authorization === "broken") throw new Error("secret");
  if (authorization === "elsewhere") return res.writeHead(418).end();
  return AUTH_RESULTS[authorization];
}
let isBroken = true;

const { ground, broker, url } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const transporter = ground.options.amqpUrl;
  const ship = (_, tx) => {
    if (isBroken) throw new Error("Closed.");
    return tx.collection("shipments").insertOne({});
  };
  const broker = await ground.start(
    [
      { name: "orders", mixins: [outboxMixin()] },
      {
        name: "shipping",
        version: 2,
        mixins: [consumerMixin()],
        consumes: { "order.placed": ship },
      },
      operationsService(),
    ],
    {
      collectionPrefix: "own_",
      queuePrefix: "own.",
      database: (service) =>
        ground.options.database(service === "orders" ? "operations" : service),
      managementUrl: testServers().managementUrl,
      actorOf: ({ meta }) => meta.account,
    },
    { transporter },
  );
  const settings = {
    ip: "127.0.0.1",
    port: 0,
    routes: [{ path: "/" }, consoleRoute({ authorize, path: "/admin/events" })],
  };
  const gateway = await ground.start(
    [{ name: "api", mixins: [ApiGateway], settings }],
    {},
    { transporter, middlewares: [] },
  );
  await gateway.waitForServices(["operations", "v2.shipping", "orders", "relay"]);
  const { port } = gateway.getLocalService("api").server.address();
  return { ground, broker, url: `http://127.0.0.1:${port}/admin/events` };
});

const send = (path, body, headers) =>
  fetch(url + path, {
    headers: { authorization: "ida", "content-type": "application/json", ...headers },
    ...(body && { method: "POST", body: JSON.stringify(body) }),
  });
const api = async (path, ...more) => (await send(`/api${path}`, ...more)).json();

it("the console does not start without an authorization function", () => {
  for (const options of [undefined, {}, { authorize: true }])
    expect(() => consoleRoute(options)).toThrow(/needs the function authorize/);
});

it.each([
  ["", undefined, {}, 200],
  ["/lit-html.js", undefined, {}, 200],
  ["/..%2froute.ts", undefined, {}, 404],
  ["/api/dead-letters?status=lost", undefined, {}, 400],
  ["/api/dead-letters/%E0", undefined, {}, 404],
  ["/", undefined, { authorization: "stranger" }, 401],
  ["/api/queues", undefined, { authorization: "stranger" }, 401],
  ["/api/queues", undefined, { authorization: "nameless" }, 500],
  ["/api/queues", undefined, { authorization: "broken" }, 500],
  ["/api/queues", undefined, { authorization: "elsewhere" }, 418],
  ["/api/queues", undefined, { authorization: "guest" }, 200],
  ["/api/replays", {}, { authorization: "guest" }, 403],
  ["/api/pauses", {}, { authorization: "guest" }, 403],
  ["/api/replays", {}, { "content-type": "text/plain" }, 403],
  ["/api/replays", {}, { "sec-fetch-site": "cross-site" }, 403],
])(
  'the console responds to the path "%s" with body %j and headers %j with %i',
  async (path, body, headers, status) => {
    const response = await send(path, body, headers);
    expect([response.status, await response.text()]).toEqual([
      status,
      expect.not.stringContaining("secret"),
    ]);
  },
);

it("the console's API lists, runs and cancels a waiting job under the operator's name", async () => {
  const job = { kind: "pack", key: "order/17" };
  await broker
    .getLocalService({ name: "shipping", version: 2 })
    .transaction(null, (tx) => tx.schedule({ ...job, dueAt: "2099-01-01" }));
  expect((await api("/jobs/waiting?kind=pack&limit=5")).items).toMatchObject([job]);
  const request = { ...job, service: "shipping", reason: "A test." };
  expect([
    await api("/jobs/waiting/run", request),
    await api("/jobs/waiting/cancel", request),
  ]).toMatchObject([
    { status: "retried", closedBy: "ida", error: { code: "JOB_RUN_NOW" } },
    { status: "discarded", closedBy: "ida", error: { code: "JOB_CANCELLED" } },
  ]);
  expect((await api("/jobs/waiting?kind=pack")).items).toEqual([]);
});

it("a bulk replay from the console is audited under the operator's name, and pauses if its trial dead letter fails", async () => {
  await broker.getLocalService("orders").transaction(null, async (tx) => {
    for (const number of [1, 2, 3]) tx.publish("order.placed", { number });
  });
  const waitForResponse = (path, condition) =>
    waitFor(async () => condition(await api(path)), { message: path });
  await waitForResponse("/dead-letters/count", ({ count }) => count === 3);
  expect(await api("/health")).toMatchObject({ status: "ready" });
  await broker.backbone.reports.beat();
  expect(await api("/flow")).toMatchObject({
    publishers: expect.arrayContaining([{ service: "orders", perMinute: 3 }]),
    events: [
      { eventType: "order.placed", publishers: ["orders"], consumers: ["shipping"] },
    ],
    queues: [
      {
        name: "own.shipping.q",
        consumers: 1,
        waiting: 0,
        handlingMs: null,
        deadLetters: 3,
      },
    ],
  });
  const { id } = await api("/replays", { filter: { consumer: "shipping" }, canary: 1 });
  await waitForResponse(
    `/replays/${id}`,
    ({ pausedBy }) => pausedBy === "system:operations",
  );
  isBroken = false;
  await api(`/replays/${id}/resume`, {});
  await waitForResponse(`/replays/${id}`, ({ became }) => became.resolved === 2);
  expect(await ground.all("shipping", "shipments")).toHaveLength(2);
  const { items } = await api("/audit?step=replayed&limit=5");
  expect(items.map(({ actorId }) => actorId)).toEqual(["ida", "ida", "ida"]);
  expect(await ground.all("operations", "own_bulk_operations")).toHaveLength(1);
  await expect(
    broker.call("operations.startReplay", { filter: { consumer: "shipping" } }),
  ).rejects.toThrow(/require an actor/);
});

it("an outbox that two services share is listed once", async () => {
  await broker
    .getLocalService("orders")
    .transaction(null, async (tx) => tx.publish("order.noted", {}));
  const { items } = await api("/relays");
  expect(items).toMatchObject([
    { service: "operations, orders", pending: 1 },
    { service: "shipping" },
  ]);
  const from = new Date(Date.now() - 60_000).toISOString();
  expect((await api("/outbox/republish", { from, dryRun: true })).items).toHaveLength(2);
});

it("removes stale bindings, but keeps those of stopped services and of other applications", async () => {
  const mail = {
    name: "mail",
    mixins: [consumerMixin()],
    consumes: { "user.*": () => {} },
  };
  await (
    await ground.start([mail], { collectionPrefix: "own_", queuePrefix: "own." })
  ).stop();
  const channel = await broker.backbone.connection.createChannel();
  await channel.assertQueue("partner.q");
  for (const queue of ["partner.q", "own.shipping.q"])
    await channel.bindQueue(queue, "own.app.events", "cart.#");
  const stale = { items: [{ queue: "own.shipping.q", pattern: "cart.#" }] };
  expect(await api("/stale-bindings")).toEqual(stale);
  expect(await api("/stale-bindings/remove", {})).toEqual(stale);
  expect(await api("/stale-bindings")).toEqual({ items: [] });
});
