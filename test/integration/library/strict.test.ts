/** Tests the option `strict`, which runs every transaction's function twice. */
import { expect, it } from "@jest/globals";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const { mongoUrl } = testServers();
const deferInTest = deferPerTest();

const start = async (strict) => {
  const mails = [];
  const work = (name) => async (tx) => {
    mails.push(name);
    await tx.collection("rows").insertOne({ name });
    tx.publish("row.made", { name });
  };
  const schema = {
    name: "shop",
    mixins: [
      consumerMixin(),
      jobsMixin({ kinds: [{ kind: "a", run: () => work("job") }] }),
    ],
    consumes: { "order.placed": (_, tx) => work("handler")(tx) },
  };
  const service = await isolate(schema, { mongoUrl, strict });
  deferInTest(() => service.stop());
  const { transaction } = service.broker.getLocalService("shop");
  await transaction(null, work("action"));
  await transaction(null, work("group"), { group: "a" });
  await transaction(null, async (tx) => {
    await work("committing")(tx);
    await tx.session.commitTransaction();
  });
  await service.deliver("order.placed", {});
  await transaction(null, (tx) => tx.schedule({ kind: "a" }));
  await service.settled();
  const rows = await service.db.collection("rows").find().toArray();
  const events = (await service.published()).map(({ payload }) => payload.name);
  return { mails, rows: rows.map(({ name }) => name), events };
};
const ENTRY_POINTS = ["action", "group", "committing", "handler", "job"];

it("strict mode reruns each transaction function, so side effects outside the transaction repeat, but it commits once", async () => {
  const { mails, ...stored } = await start(true);
  expect(stored).toEqual({ rows: ENTRY_POINTS, events: ENTRY_POINTS });
  for (const name of ENTRY_POINTS)
    expect(mails.filter((mail) => mail === name).length).toBeGreaterThan(1);
});

it("`isolate` is strict by default, and runs each function once with strict: false", async () => {
  expect((await start(undefined)).mails.length).toBeGreaterThanOrEqual(
    2 * ENTRY_POINTS.length,
  );
  expect((await start(false)).mails).toEqual(ENTRY_POINTS);
});

it("strict mode rejects a function that changes its input, except for a generated `_id` or a value cached in `ctx.locals`", async () => {
  const actions = {
    run(ctx) {
      return this.transaction(ctx, (tx) => ctx.params.work(ctx, tx));
    },
    note: (ctx) => ctx.meta.trail.push("noted"),
  };
  const shop = await isolate(
    { name: "shop", mixins: [outboxMixin()], actions },
    { mongoUrl },
  );
  deferInTest(() => shop.stop());
  const run = (row, work) =>
    shop.call("shop.run", { row, work }, { meta: { trail: [] } });
  const store = async (ctx, tx) => {
    ctx.locals.clerk ??= await ctx.call("shop.note");
    await tx.collection("rows").insertOne(ctx.params.row);
  };
  await run({ amount: 7 }, store);
  const converting = run({ amount: 8 }, async (ctx, tx) => {
    await store(ctx, tx);
    ctx.params.row.amount *= 100;
  });
  await expect(converting).rejects.toThrow("ctx.params.row has changed");
  expect(await shop.db.collection("rows").distinct("amount")).toEqual([7]);
});
