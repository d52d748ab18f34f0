/** Tests which headers and properties the copy of a message for a retry queue keeps. */
import { expect, it } from "@jest/globals";
import type { ConsumeMessage } from "amqplib";
import { buildCopy } from "../../../mixins/base/amqp/delivery.ts";

it("a message's copy keeps the sender's headers and properties, but drops RabbitMQ's own headers", () => {
  const message = {
    content: Buffer.from("{}"),
    properties: {
      messageId: "1",
      headers: { "x-death": [1, 2], "x-delivery-count": 3, CC: ["a"], tenant: "b" },
    },
  } as unknown as ConsumeMessage;
  expect(buildCopy("search.retry.1s", message, { "x-attempt": 1 })).toEqual({
    exchange: "",
    routingKey: "search.retry.1s",
    content: message.content,
    options: {
      messageId: "1",
      deliveryMode: 2,
      mandatory: true,
      headers: { tenant: "b", "x-attempt": 1 },
    },
  });
});
