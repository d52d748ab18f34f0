import { type Isolated, isolate } from "@residents/backbone/testing";
import { orders } from "../contracts";
import schema from "../services/shipping.service";

let shipping: Isolated;

beforeAll(async () => {
  const mongoUrl = process.env.MONGO_URL;
  shipping = await isolate(schema, { mongoUrl, contracts: [orders] });
}, 60_000);

afterAll(() => shipping.stop(), 60_000);

test("ships an order once, even if its event arrives twice", async () => {
  const order = { orderId: "order-1", sku: "A-1" };
  const sameEvent = { eventId: crypto.randomUUID() };
  expect(await shipping.deliver("order.placed", order, sameEvent)).toBe("handled");
  expect(await shipping.deliver("order.placed", order, sameEvent)).toBe("duplicate");
  expect(await shipping.db.collection("shipments").countDocuments()).toBe(1);
});

test("fails for an article that is not in the warehouse", async () => {
  const delivery = shipping.deliver("order.placed", { orderId: "order-2", sku: "a1" });
  await expect(delivery).rejects.toThrow("a1 is not in the warehouse.");
});
