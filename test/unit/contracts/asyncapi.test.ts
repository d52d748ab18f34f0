/** Tests the AsyncAPI document that the library builds from contracts. */
import { describe, expect, it } from "@jest/globals";
import Type from "typebox";
import { asyncApiOf, event } from "#backbone/contracts";

const contracts = [
  {
    service: "orders",
    events: { "order.placed": event({ sku: Type.String() }) },
    consumes: [],
  },
  { service: "shipping", events: {}, consumes: ["order.*"] },
];

describe("asyncApiOf", () => {
  it("builds a document from the contracts alone, with default settings", () => {
    expect(asyncApiOf(contracts)).toMatchObject({
      info: { title: "Events", version: "1" },
      servers: { broker: { host: "localhost:5672", pathname: "/%2F" } },
      operations: {
        "orders.send.order.placed": { action: "send" },
        "shipping.receive.order.placed": { action: "receive" },
      },
      components: { schemas: { OrderPlacedV1Payload: { required: ["sku"] } } },
    });
  });

  it("describes a single service with the given exchange, vhost and host", () => {
    const options = {
      service: "shipping",
      exchange: "shop",
      vhost: "eu",
      host: "mq:5671",
    };
    const document = asyncApiOf(contracts, options);
    expect(Object.keys(document.operations ?? {})).toEqual([
      "shipping.receive.order.placed",
    ]);
    expect(document).toMatchObject({
      info: { title: "Events of shipping" },
      servers: { broker: { host: "mq:5671" } },
      channels: {
        "order.placed": {
          bindings: { amqp: { exchange: { name: "shop", vhost: "eu" } } },
        },
      },
    });
    expect(JSON.stringify(document)).not.toContain("app.events");
  });
});
