/** Tests that mistakes in the library's setup fail at startup with the reason and a remedy. */
import { readFileSync } from "node:fs";
import { expect, it } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import DbService from "moleculer-db";
import { backbone, consumerMixin, idempotencyMixin, outboxMixin } from "#backbone";
import { mongooseTransactions } from "../../../mixins/entries/mongoose.ts";

const urls = {
  mongoUrl: "mongodb://localhost/?replicaSet=rs0",
  amqpUrl: "amqp://localhost",
};
const createBroker = (...middlewares) =>
  new ServiceBroker({ logger: false, skipProcessEventRegistration: true, middlewares });
const contracts = [{ service: "shipping", events: {}, consumes: ["order.*"] }];
const handle = async () => {};

it.each([
  [undefined, "the options must be an object"],
  [{}, /mongoUrl is missing.*amqpUrl is missing/],
  [{ ...urls, mongoURL: "x" }, /mongoURL is not an option; there are mongoUrl, /],
  [
    { ...urls, amqpUrl: "http://me:secret@localhost" },
    /^(?!.*secret).*amqpUrl must be a URL that begins with amqp:/,
  ],
  [{ ...urls, mongoUrl: "localhost" }, "mongoUrl must be a MongoDB connection string"],
  [
    { ...urls, retryDelaysSeconds: [1, "2"] },
    "retryDelaysSeconds must be a list of seconds",
  ],
  [
    { ...urls, retention: { inboxDays: 0 } },
    "retention.inboxDays must be a whole number from 1",
  ],
  [{ ...urls, defaults: "1.8" }, "defaults is not an option"],
  [{ ...urls, retention: 7 }, "retention must be an object"],
  [{ ...urls, relayOptions: { lease: 1 } }, "relayOptions.lease is not an option"],
  [{ ...urls, database: "shop" }, "database must be a function"],
  [{ ...urls, amqpUrl: false, relay: true }, "a relay needs amqpUrl"],
  [{ ...urls, contracts, ordered: ["mail"] }, "ordered must be of shipping"],
  [{ ...urls, tenantField: "status" }, "tenantField must be"],
])(
  "the library's setup function backbone() rejects invalid options with an explanation (case %#)",
  (options, message) => {
    expect(() => backbone(options)).toThrow(message);
  },
);

it.each([
  [{ mixins: [consumerMixin()] }, /consumes nothing\. Remedy: add consumes/],
  [
    { mixins: [consumerMixin()], consumes: { "order.*": "ship" } },
    /consumes\["order\.\*"\] of shipping is no function\. Remedy/,
  ],
  [
    { mixins: [consumerMixin()], consumes: { "order.*": { handler: handle } } },
    "is no function",
  ],
  [{ mixins: [consumerMixin()], consumes: { "order.**": handle } }, "names no event"],
  [
    { mixins: [outboxMixin()], consumes: { "order.*": handle } },
    "Remedy: add consumerMixin()",
  ],
  [{ consumes: { "order.*": handle } }, "Remedy: add consumerMixin()"],
  [{ mixins: [idempotencyMixin()] }, "Remedy: add outboxMixin()"],
  [{ mixins: [DbService, outboxMixin()] }, "Remedy: set adapter: new OutboxAdapter()"],
  [{ name: "my shop", mixins: [outboxMixin()] }, "can't name a database and a queue"],
])(
  "createService rejects a misconfigured service with an explanation (case %#)",
  (schema, message) => {
    expect(() =>
      createBroker(backbone(urls)).createService({ name: "shipping", ...schema }),
    ).toThrow(message);
  },
);

it("rejects a service whose broker lacks the library's middleware, and a broker that has the middleware twice", () => {
  expect(() =>
    createBroker().createService({ name: "orders", mixins: [outboxMixin()] }),
  ).toThrow(
    /its broker has no backbone\. Remedy: new ServiceBroker\(\{ middlewares: \[backbone/,
  );
  expect(() => backbone(urls).created(createBroker(backbone(urls)))).toThrow(
    "two backbones",
  );
});

it("rejects a handler for an event that the contract does not subscribe to, and two versions of a service on one queue", () => {
  const shipping = (consumes, version?) => ({
    name: "shipping",
    version,
    mixins: [consumerMixin()],
    consumes,
  });
  expect(() =>
    createBroker(backbone({ ...urls, contracts })).createService(
      shipping({ "mail.sent": handle }),
    ),
  ).toThrow("would never be called");
  const broker = createBroker(backbone(urls));
  broker.createService(shipping({ "order.placed": handle }, 1));
  expect(() => broker.createService(shipping({ "order.paid": handle }, 2))).toThrow(
    "would share the queue shipping.q",
  );
});

it.each([
  [
    { connection: { base: { version: "5.8.11" } } },
    "install one of them instead of 5.8.11",
  ],
  [{}, "pass it the default export"],
])(
  "mongooseTransactions rejects an unsupported Mongoose argument with a remedy (case %#)",
  (mongoose, remedy) => {
    expect(() => mongooseTransactions(mongoose)).toThrow(`Remedy: ${remedy}`);
  },
);

it("the manual documents exactly the options that the library's setup function backbone() accepts", () => {
  const page = readFileSync(
    new URL("../../../mixins/docs/options.md", import.meta.url),
    "utf8",
  );
  const [table] = page.split("\n## ");
  const documentedOptions = [...table.matchAll(/^\| `(\w+)`/gm)].map(([, name]) => name);
  expect(() => backbone({ unknown: 1 })).toThrow(
    `there are ${documentedOptions.join(", ")}.`,
  );
});
