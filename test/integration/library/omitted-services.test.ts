/** Tests installations that omit a declared service, and nodes that run no service. */
import { expect, it } from "@jest/globals";
import { backbone, consumerMixin, outboxMixin } from "#backbone";
import { defineContract, event } from "#backbone/contracts";
import { queueDepths } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { omittedServicesMiddleware } from "#shared/installation/middleware";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
const events = Object.fromEntries(
  ["priced", "placed", "noted"].map((name) => [`order.${name}`, event({})]),
);
const contracts = [
  defineContract({ service: "orders", events, consumes: [] }),
  defineContract({
    service: "billing",
    events: {},
    consumes: ["order.priced", "order.placed"],
  }),
  defineContract({ service: "shipping", events: {}, consumes: ["order.placed"] }),
];
const orders = () => ({ name: "orders", mixins: [outboxMixin()] });
const shipping = () => ({
  name: "shipping",
  mixins: [consumerMixin()],
  consumes: { "order.placed": () => {} },
});
const readDepths = async ({ backbone }) =>
  (await queueDepths(backbone.connection, ["billing.q", "shipping.q"])).map(
    ({ messages }) => messages,
  );

it("an event whose only consumer is not installed counts as published, while other events wait for their consumers", async () => {
  const ground = await libraryGround(defer);
  const options = { contracts, omitServices: ["billing"] };
  const shop = await ground.start([orders()], options);
  await shop.getLocalService("orders").transaction(null, async (tx) => {
    for (const type of Object.keys(events)) tx.publish(type, {});
  });
  await ground.settled();
  const waiting = await ground.all("orders", "outbox", { unroutable: { $exists: true } });
  expect(waiting).toMatchObject([{ eventType: "order.noted" }]);
  await ground.start([shipping()], options);
  await ground.settled();
  expect(await ground.all("shipping", "inbox")).toMatchObject([
    { eventType: "order.placed" },
  ]);
});

it("a node registers nothing and declares no queues until it has a service", async () => {
  const ground = await libraryGround(defer);
  const shell = await ground.start([], { contracts, relay: false });
  const readRecord = async () => [
    (await ground.all("relay", "service_releases")).length,
    (await ground.all("relay", "installation_identity")).length,
    await readDepths(shell),
  ];
  expect(await readRecord()).toEqual([0, 0, [null, null]]);
  // Any service counts, even a gateway that uses none of the library's mixins.
  shell.createService({ name: "gateway" });
  await shell.waitForServices("gateway", 0, 20);
  expect(await readRecord()).toEqual([3, 1, [0, 0]]);
});

it("the queues of a service that is left out of the installation are removed once no running node has that service", async () => {
  const ground = await libraryGround(defer);
  const shortLeaseOptions = {
    ...ground.options,
    contracts,
    relayOptions: { leaseMs: 500 },
  };
  const fullContractNode = await ground.start([{ name: "shell" }], {
    ...shortLeaseOptions,
    relay: false,
  });
  const middlewares = [
    backbone({ ...shortLeaseOptions, omitServices: ["billing"] }),
    omittedServicesMiddleware(["billing"]),
  ];
  const early = await ground.start([orders()], {}, { middlewares });
  expect(await readDepths(early)).toEqual([0, 0]);
  await Promise.all([fullContractNode.stop(), early.stop()]);
  const node = await ground.start([orders()], {}, { middlewares });
  await waitFor(async () => (await readDepths(node))[0] === null, {
    message: "the removal",
  });
  expect([
    await readDepths(node),
    await ground.all("relay", "service_releases", { service: "billing" }),
  ]).toEqual([[null, 0], []]);
});
