/** Tests idempotency keys of callers for whom the default `actorOf` finds no user id. */
import { createHash } from "node:crypto";
import { expect, it } from "@jest/globals";
import { idempotencyMixin, outboxMixin } from "#backbone";
import { deferPerTest, setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();
let crashes = 0;
const mixins = [outboxMixin(), idempotencyMixin()];
const store = (name) =>
  function (ctx) {
    ctx.meta[`${name}At`] = Math.random();
    ctx.meta.steps += 1;
    const row = { key: ctx.meta.idempotencyKey, buyer: ctx.meta.account?.name ?? null };
    return this.transaction(ctx, async (tx) => {
      tx.collection(name).later.insertOne({ ...row });
      return row.buyer;
    });
  };
async function checkout(ctx) {
  const key = ctx.meta.idempotencyKey;
  await ctx.call("stock.reserve", ctx.params, {
    meta: { idempotencyKey: `${key}/reserve` },
  });
  if (ctx.params.asksRate) await ctx.call("rates.today");
  const buyer = await ctx.call("orders.place", ctx.params, {
    meta: { idempotencyKey: `${key}/place` },
  });
  if (crashes-- > 0) throw new Error("Crashed.");
  return buyer;
}
const orders = { name: "orders", mixins, actions: { place: store("orders") } };
const { ground, broker } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const services = [
    orders,
    { name: "stock", mixins, actions: { reserve: store("reservations") } },
    {
      name: "rates",
      actions: { today: ({ meta }) => void Object.assign(meta, { rate: Math.random() }) },
    },
    { name: "plain", actions: { checkout } },
    { name: "keyed", mixins, actions: { checkout } },
  ];
  return { ground, broker: await ground.start(services, { amqpUrl: false }) };
});
const [ana, ben] = [{ name: "Ana" }, { name: "Ben" }];
const place = (meta, node = broker) =>
  node.call("orders.place", { sku: "A-1" }, { meta });
const countOrders = async (key) => (await ground.all("orders", "orders", { key })).length;

it.each([
  ["no user", {}],
  ["the same user without an id", { user: { role: "customer" } }],
])(
  "with %s in meta, another caller's call is rejected, and the first caller gets her response",
  async (_, shared) => {
    const meta = { ...shared, steps: 0, idempotencyKey: crypto.randomUUID() };
    await place({ ...meta, account: ana });
    await expect(place({ ...meta, account: ben })).rejects.toMatchObject({
      code: 422,
      type: "IDEMPOTENCY_KEY_REUSED",
      message: expect.stringMatching(/first call .* was executed.*actorOf/),
    });
    const tracing = {
      requestId: "2",
      correlationId: "2",
      traceparent: "2",
      $statusCode: 201,
    };
    expect(await place({ ...meta, ...tracing, account: { ...ana } })).toBe("Ana");
    expect(await countOrders(meta.idempotencyKey)).toBe(1);
  },
);

it("a call can be repeated with the meta object that the first call has changed, but not after its account has changed", async () => {
  const meta = { steps: 0, account: ana, idempotencyKey: crypto.randomUUID() };
  expect([await place(meta), await place(meta), meta.idempotencyReplayed]).toEqual([
    "Ana",
    "Ana",
    true,
  ]);
  await expect(place(Object.assign(meta, { account: ben }))).rejects.toThrow("actorOf");
});

it.each([
  ["plain", { asksRate: false }],
  ["keyed", { asksRate: true }],
])(
  "a checkout of the service %s resumes, although its steps have changed meta",
  async (service, params) => {
    const idempotencyKey = crypto.randomUUID();
    const call = (account) =>
      broker.call(`${service}.checkout`, params, {
        meta: { steps: 0, account, idempotencyKey },
      });
    crashes = 1;
    await expect(call(ana)).rejects.toThrow("Crashed.");
    expect([await call(ana), await countOrders(`${idempotencyKey}/place`)]).toEqual([
      "Ana",
      1,
    ]);
    await expect(call(ben)).rejects.toMatchObject({ type: "IDEMPOTENCY_KEY_REUSED" });
  },
);

it("without fields of the application, the stored hash is that of the parameters alone", async () => {
  await place({ user: null, correlationId: "1", idempotencyKey: "bare" });
  const hash = createHash("sha256").update('{"sku":"A-1"}').digest("hex");
  expect(await ground.all("orders", "idempotency", { hash })).toHaveLength(1);
});

it("other fields of meta don't count if the user is known", async () => {
  const own = await libraryGround(defer);
  const node = await own.start([orders], {
    amqpUrl: false,
    actorOf: ({ meta }) => meta.account?.name,
  });
  const meta = () => ({ locale: Math.random(), idempotencyKey: "cart-1" });
  for (const account of [ana, ben, ana])
    expect(await place({ ...meta(), account }, node)).toBe(account.name);
  for (const _ of [1, 2]) await place({ ...meta(), userId: "cem" });
  expect([
    (await own.all("orders", "orders")).length,
    await countOrders("cart-1"),
  ]).toEqual([2, 1]);
});
