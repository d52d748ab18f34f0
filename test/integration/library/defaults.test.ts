/** Tests that an application without options loses no rows, deletes none by mistake, and publishes no hidden field. */
import { beforeEach, describe, expect, it } from "@jest/globals";
import DbService from "moleculer-db";
import { MongoClient } from "mongodb";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { OutboxAdapter } from "#backbone/db";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const EMAILS = ["ada", "ben", "taken", "cem"];
const awaitInsert = (tx, email) => tx.collection("people").insertOne({ email });
const insertLater = (tx, email) => tx.collection("people").later.insertOne({ email });

let commands = [];
let jobOutcome = {};
const { ground, shop, mongoClient } = await setUp(async (defer) => {
  const mongoClient = new MongoClient(testServers().mongoUrl, { monitorCommands: true });
  defer(() => mongoClient.close());
  mongoClient.on("commandStarted", ({ commandName, command }) => {
    if (command.autocommit === false) commands.push(commandName);
  });
  const run = async (_, { store }) => {
    jobOutcome = await importEmails((work) => store.inTransaction(work), awaitInsert);
  };
  const schema = {
    name: "shop",
    mixins: [consumerMixin(), jobsMixin({ kinds: [{ kind: "import", run }] })],
    consumes: {
      async "people.listed"({ payload }, tx) {
        for (const email of payload.emails) await awaitInsert(tx, email);
      },
    },
  };
  const shop = await isolate(schema, { mongoClient, strict: false });
  defer(shop.stop);
  await shop.db.collection("people").createIndex({ email: 1 }, { unique: true });
  await shop.db.createCollection("totals");
  return { ground: await libraryGround(defer), shop, mongoClient };
});
const people = shop.db.collection("people");
const transaction = (work, options) =>
  shop.broker.getLocalService("shop").transaction(null, work, options);
const countCommits = () => commands.filter((name) => name === "commitTransaction").length;

/** Imports from an iterator, which a second run would find used up. Returns the error's code and the number of runs. */
async function importEmails(begin, insert, emails = EMAILS) {
  const rows = emails.values();
  let runs = 0;
  const error = await begin(async (tx) => {
    runs++;
    for (const email of rows) await insert(tx, email);
  }).catch((thrown) => thrown);
  return { code: error?.code, runs };
}

beforeEach(async () => {
  await people.deleteMany({});
  await people.insertOne({ email: "taken" });
  commands = [];
});

describe("inserts", () => {
  it.each([
    ["await", awaitInsert, undefined],
    ["later", insertLater, undefined],
    ["await in a group", awaitInsert, { group: "imports" }],
    ["later in a group", insertLater, { group: "imports" }],
  ])(
    "an import with %s fails at a duplicate key in its only run",
    async (_, insert, options) => {
      const outcome = await importEmails((work) => transaction(work, options), insert);
      expect([outcome, await people.countDocuments()]).toEqual([
        { code: 11000, runs: 1 },
        1,
      ]);
    },
  );

  it("an import in a job fails at a duplicate key in its only run", async () => {
    await transaction((tx) => tx.schedule({ kind: "import" }));
    await shop.settled();
    expect([jobOutcome, await people.countDocuments()]).toEqual([
      { code: 11000, runs: 1 },
      1,
    ]);
  });

  it("a function that uses tx.session after an insert runs once, and sees the insert", async () => {
    const rawPeople = mongoClient.db(shop.db.databaseName).collection("people");
    const counts = [];
    await transaction(async (tx) => {
      await awaitInsert(tx, "ada");
      counts.push(await rawPeople.countDocuments({}, { session: tx.session }));
    });
    expect(counts).toEqual([2]);
  });

  it("of simultaneous imports with later, only the one with a duplicate fails, and none runs again", async () => {
    const lists = Array.from({ length: 10 }, (_, n) => [
      `a${n}`,
      n === 6 ? "taken" : `b${n}`,
    ]);
    const outcomes = await Promise.all(
      lists.map((emails) => importEmails(transaction, insertLater, emails)),
    );
    expect(outcomes).toEqual(
      lists.map((_, n) => ({ code: n === 6 ? 11000 : undefined, runs: 1 })),
    );
    expect(await people.countDocuments()).toBe(19);
  });

  it("simultaneous transactions with later share commits, even if they update one counter", async () => {
    const count = async (tx) =>
      tx
        .collection("totals")
        .later.updateOne({ _id: "calls" }, { $inc: { n: 1 } }, { upsert: true });
    await Promise.all(Array.from({ length: 100 }, () => transaction(count)));
    expect(await shop.db.collection("totals").distinct("n")).toEqual([100]);
    expect(countCommits()).toBeLessThan(10);
  });

  it("a handler's awaited inserts are still sent together", async () => {
    await shop.deliver("people.listed", { emails: ["ada", "ben", "cem", "dan", "eva"] });
    expect(await people.countDocuments()).toBe(6);
    expect(commands.length).toBeLessThan(5);
  });
});

describe("the number of commits", () => {
  const insertPerson = async (tx) => insertLater(tx, crypto.randomUUID());
  const callAtOnce = (callers, callsEach, options?) =>
    Promise.all(
      Array.from({ length: callers }, async () => {
        for (let n = 0; n < callsEach; n++) await transaction(insertPerson, options);
      }),
    );

  it("callers that a commit has freed share the next one", async () => {
    await callAtOnce(32, 5);
    expect([await people.countDocuments(), countCommits()]).toEqual([161, 5]);
  });

  it("the callers of a group that a commit has freed join those that are waiting", async () => {
    await callAtOnce(10, 10, { group: "imports" });
    expect(await people.countDocuments()).toBe(101);
    // The first call runs alone. A stalled machine can split a shared transaction.
    expect(countCommits()).toBeLessThan(14);
  });

  it("many simultaneous callers don't form one huge transaction", async () => {
    await callAtOnce(600, 1);
    expect([await people.countDocuments(), countCommits()]).toEqual([601, 3]);
  });

  it("a shared commit needs one session, and a `tx` that is used too late leaves none open", async () => {
    const sessions = [];
    mongoClient.startSession = (options) => {
      const session = MongoClient.prototype.startSession.call(mongoClient, options);
      // The driver passes options when it starts a session of its own.
      if (!options) sessions.push(session);
      return session;
    };
    try {
      await callAtOnce(10, 1);
      expect(sessions).toHaveLength(1);
      const tx = await transaction(async (tx) => tx);
      await expect(tx.collection("people").findOne({})).rejects.toThrow("outside of its");
      expect(sessions.filter(({ hasEnded }) => !hasEnded)).toEqual([]);
    } finally {
      delete mongoClient.startSession;
    }
  });
});

describe("undefined in a filter", () => {
  const token = undefined;
  it.each([
    ["deleteMany", (rows) => rows.deleteMany({ token })],
    ["later", (rows) => rows.later.deleteMany({ token })],
    ["$or", (rows) => rows.deleteMany({ $or: [{ token }] })],
    ["$in", (rows) => rows.deleteMany({ token: { $in: [token] } })],
    ["bulkWrite", (rows) => rows.bulkWrite([{ deleteMany: { filter: { token } } }])],
    ["$match", (rows) => rows.aggregate([{ $match: { token } }]).toArray()],
    ["a cursor's filter", (rows) => rows.find({}).filter({ token }).toArray()],
    ["a write outside the transaction", () => people.deleteMany({ token })],
  ])("is rejected in %s", async (_, use) => {
    await expect(transaction(async (tx) => use(tx.collection("people")))).rejects.toThrow(
      /A filter on people has undefined for (token|\$in); remedy/,
    );
    expect(await people.countDocuments()).toBe(1);
  });

  it("null in a filter, and undefined in a document or an update, are still allowed", async () => {
    await transaction(async (tx) => {
      await tx.collection("people").insertOne({ email: "ada", token });
      await tx
        .collection("people")
        .updateMany({ token: null }, { $set: { n: 1, token } });
    });
    expect(await people.countDocuments({ n: 1, token: { $exists: false } })).toBe(2);
  });

  it.each([
    ["deleteOne", (rows) => rows.deleteOne(token)],
    ["deleteMany", (rows) => rows.deleteMany(token)],
    ["findOneAndDelete", (rows) => rows.findOneAndDelete(token)],
    ["updateMany", (rows) => rows.updateMany(token, { $set: { n: 1 } })],
    ["bulkWrite", (rows) => rows.bulkWrite([{ deleteMany: { filter: token } }])],
    ["a write outside the transaction", () => people.deleteMany(token)],
  ])("is rejected as the whole filter of %s", async (_, use) => {
    await expect(transaction(async (tx) => use(tx.collection("people")))).rejects.toThrow(
      "has undefined as its filter",
    );
    expect(await people.countDocuments({ n: null })).toBe(1);
  });

  it("`find(undefined)` and `deleteMany()` select every document, as in the driver", async () => {
    const counts = await transaction(async (tx) => [
      (await tx.collection("people").find(token).toArray()).length,
      (await tx.collection("people").deleteMany()).deletedCount,
    ]);
    expect(counts).toEqual([1, 1]);
  });
});

describe("a service whose adapter publishes entities", () => {
  const create = (settings) => () =>
    ground.create().createService({
      name: "users",
      mixins: [DbService, outboxMixin()],
      adapter: new OutboxAdapter(),
      collection: "users",
      settings,
    });

  it("must say which fields", () => {
    expect(create({})).toThrow(
      /events of users would contain every field.*settings\.fields/,
    );
  });

  it.each([
    { fields: ["_id"] },
    { fields: "_id name" },
    { excludeFields: ["hash"] },
    { excludeFields: [] },
  ])("is accepted with the settings %j", (settings) => {
    expect(create(settings)).not.toThrow();
  });
});

it("a transaction inside one of another broker is rejected, but works after that one has ended", async () => {
  const other = await ground.start([{ name: "other", mixins: [outboxMixin()] }], {
    amqpUrl: false,
  });
  const write = () =>
    other.getLocalService("other").transaction(null, (tx) => awaitInsert(tx, "ada"));
  await expect(transaction(write)).rejects.toThrow("belongs to another broker");
  const afterwards = Promise.withResolvers();
  await transaction(async (tx) => tx.afterCommit(() => afterwards.resolve(write())));
  await afterwards.promise;
  expect(await ground.all("other", "people")).toHaveLength(1);
});
