/** Tests what a node does with a plain Moleculer service, and what a domain does without a node. */
import { expect, it } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import { outboxMixin } from "#backbone";
import { testServers } from "#harness/servers";
import { createRegistry } from "#shared/domain/registry";
import { backboneMiddlewares } from "#shared/node/backbone";
import { contracts } from "../../services/contracts.ts";
import gateway from "../../services/gateway/gateway.service.ts";
import { readEnv } from "../../services/settings.ts";
import tickets from "../../services/tickets/tickets.service.ts";

/** Creates a node with the gateway, without starting it. */
function createNode() {
  const { mongoUrl, amqpUrl } = testServers();
  const env = readEnv({ NODE_ENV: "test", MONGO_URL: mongoUrl, AMQP_URL: amqpUrl });
  const warnings = [];
  const broker = new ServiceBroker({
    logger: {
      type: "Console",
      options: {
        level: "warn",
        formatter: (_, args) => void warnings.push(args.join(" ")) || [],
      },
    },
    middlewares: backboneMiddlewares({ env, registry: createRegistry(contracts) }),
  });
  broker.createService(gateway);
  return { broker, warnings };
}

it("a node warns about routes and outbox events in a plain service, but not about Moleculer's own events", () => {
  const { broker, warnings } = createNode();
  broker.createService({
    name: "cache",
    actions: { clear() {} },
    events: { "cache.cleared"() {}, "$node.*"() {}, "**"() {} },
  });
  expect(warnings).toEqual([]);
  broker.createService({
    name: "greeter",
    actions: { hello: { rest: "GET /hello", handler: () => "Hello" } },
    events: {
      "ticket.created"() {},
      "payment.*"() {},
      onBooking: { name: "booking.created", handler() {} },
    },
  });
  expect(warnings).toEqual([
    expect.stringMatching(/ignores `rest` in greeter\.hello.*remedy/),
    expect.stringMatching(
      /will not receive ticket\.created, payment\.\*, booking\.created .*remedy/,
    ),
  ]);
});

it("a node warns once if an event of the outbox is emitted or broadcast", async () => {
  const { broker, warnings } = createNode();
  for (const type of ["cache.cleared", "ticket.created", "ticket.created"])
    await broker.emit(type, {});
  await broker.broadcast("user.created", {});
  expect(warnings).toEqual([
    expect.stringMatching(/No consumer gets ticket\.created.*tx\.publish/),
    expect.stringMatching(/No consumer gets user\.created/),
  ]);
});

it("a service without a contract gets the check of filters too", () => {
  const { broker } = createNode();
  broker.createService({ name: "greeter" });
  const greetings = broker.backbone.database("greeter").collection("greetings");
  expect(() => greetings.find({ unitId: undefined })).toThrow("has undefined for unitId");
});

it("a plain service gets the operators' actions only if its contract has events, and keeps its own actions", () => {
  const { broker } = createNode();
  const actions = { jobsState: () => "mine" };
  const [declared, undeclared] = ["tickets", "greeter"].map(
    (name) =>
      broker.createService({ name, mixins: [outboxMixin()], actions }).schema.actions,
  );
  expect(declared).toHaveProperty("retained");
  expect(undeclared).not.toHaveProperty("retained");
  expect(declared.jobsState.handler()).toBe("mine");
});

it("a domain on a bare broker fails with an error that names setUpService", () =>
  expect(() => new ServiceBroker({ logger: false }).createService(tickets)).toThrow(
    /^The domain tickets needs .*Remedy: .*setUpService\(schema\)/,
  ));
