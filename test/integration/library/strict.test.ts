/** The option `strict`, which runs every transaction's function twice. */
import { expect, it } from "@jest/globals";
import { consumerMixin, jobsMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "../../../proof/world/servers.ts";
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
const ALL = ["action", "group", "committing", "handler", "job"];

it("shows every effect beside tx twice, and commits once", async () => {
  const { mails, ...stored } = await start(true);
  expect(stored).toEqual({ rows: ALL, events: ALL });
  for (const name of ALL)
    expect(mails.filter((one) => one === name).length).toBeGreaterThan(1);
});

it("is off by default", async () => {
  const { mails } = await start(undefined);
  // That one takes the session after a deferred insert.
  expect(mails.filter((name) => name !== "committing")).toEqual([
    "action",
    "group",
    "handler",
    "job",
  ]);
});
