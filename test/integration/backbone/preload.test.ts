/** Tests that `preload` combines the reads of grouped transactions without changing their results. */
import { expect, it } from "@jest/globals";
import { ObjectId } from "mongodb";
import { outboxMixin } from "#backbone";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "../library/ground.ts";

const { service, db } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const db = ground.client.db(ground.options.database("orders"));
  await db.createCollection("accounts");
  const broker = await ground.start([{ name: "orders", mixins: [outboxMixin()] }]);
  return { service: broker.getLocalService("orders"), db };
});

/**
 * Stores `documents`, and runs all `members` in one shared transaction. The first call of a group always runs at once
 * and alone, so an empty call is sent ahead of the members.
 */
async function runGroup(documents, members) {
  await db.collection("accounts").deleteMany();
  await db.collection("accounts").insertMany(documents);
  const join = ([id, work]) =>
    service.transaction(null, (tx) => work(tx.collection("accounts"), tx), {
      group: "all",
      preload: { accounts: id },
    });
  const leadingCall = join([[], async () => {}]);
  const results = await Promise.all(members.map(join));
  await leadingCall;
  return results;
}
const read = (_id) => [
  _id,
  async (accounts) => (await accounts.findOne({ _id }))?.n ?? null,
];
const TWO_ACCOUNTS = [
  { _id: "a", n: 1 },
  { _id: "b", n: 2 },
];

it("`preload` reads the documents for all functions of a grouped transaction with one command", async () => {
  const ids = ["a", 7, new ObjectId()];
  await db.command({ profile: 2 });
  const results = await runGroup(
    ids.map((_id, n) => ({ _id, n })),
    ids.map(read),
  );
  await db.command({ profile: 0 });
  expect(results).toEqual([0, 1, 2]);
  const finds = db.collection("system.profile", { readConcern: { level: "local" } });
  expect(await finds.countDocuments({ "command.find": "accounts" })).toBe(1);
});

const set = { $set: { n: 5 } };
it.each([
  ["an update", (accounts) => accounts.updateOne({ _id: "b" }, set), 5],
  ["a later update", (accounts) => accounts.later.updateOne({ _id: "b" }, set), 5],
  ["an update by another field", (accounts) => accounts.updateMany({ n: 2 }, set), 5],
  [
    "a later one by another field",
    (accounts) => accounts.later.updateOne({ n: 2 }, set),
    5,
  ],
  ["a replacement", (accounts) => accounts.replaceOne({ _id: "b" }, { n: 5 }), 5],
  [
    "a bulk write",
    (accounts) => accounts.bulkWrite([{ deleteOne: { filter: { n: 2 } } }]),
    null,
  ],
  ["a deletion", (accounts) => accounts.findOneAndDelete({ _id: "b" }), null],
  [
    "a write with the session",
    (_, { db: { client, databaseName }, session }) =>
      client.db(databaseName).collection("accounts").updateMany({}, set, { session }),
    5,
  ],
  [
    "a change of the object that was read",
    async (accounts) => Object.assign(await accounts.findOne({ _id: "b" }), { n: 5 }),
    2,
  ],
])(
  "a function in a grouped transaction reads the correct value of a preloaded document after %s",
  async (_, write, n) => {
    const first = ["a", async (accounts, tx) => void (await write(accounts, tx))];
    expect(await runGroup(TWO_ACCOUNTS, [first, read("b")])).toEqual([undefined, n]);
  },
);

it("a preloaded document is used only for a read by exactly that id, without other conditions or a projection", async () => {
  const results = await runGroup(
    [...TWO_ACCOUNTS, { _id: 1, n: 3 }, { _id: "c", n: 4 }],
    [
      [1, read("1")[1]],
      ["a", (accounts) => accounts.findOne({ _id: "a", n: 9 })],
      ["b", (accounts) => accounts.findOne({ _id: "b" }, { projection: { _id: 1 } })],
      [
        [undefined, "new"],
        async (accounts) => void (await accounts.insertOne({ _id: "new", n: 6 })),
      ],
      read("new"),
      ["a", read("c")[1]],
    ],
  );
  expect(results).toEqual([null, null, { _id: "b" }, undefined, 6, 4]);
});

it("rejects a preload that has a filter instead of an id", async () => {
  const options = { group: "all", preload: { accounts: { _id: "a" } } };
  await expect(service.transaction(null, async () => 1, options)).rejects.toThrow(
    "preload that saves nothing",
  );
});
