/**
 * Tests that no rows are lost when a transaction's function runs again after a duplicate key. The second run may commit
 * only if the unique keys that the first run inserted exist afterwards.
 */
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { beforeEach, expect, it, jest } from "@jest/globals";
import { MongoClient, ObjectId } from "mongodb";
import { outboxMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "#harness/servers";
import { refreshCatalog } from "../../../mixins/mongo/catalog.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const commands = [];
const { broker, db, published } = await setUp(async (defer) => {
  const mongoClient = new MongoClient(testServers().mongoUrl, { monitorCommands: true });
  defer(() => mongoClient.close());
  mongoClient.on("commandStarted", ({ commandName, command }) => {
    const isAboutRows = String(command[commandName]).startsWith("rows");
    if (isAboutRows || command.autocommit === false) commands.push(commandName);
  });
  const service = await isolate(
    { name: "shop", mixins: [outboxMixin()] },
    { mongoClient },
  );
  defer(() => service.stop());
  await service.db.createCollection("log");
  return service;
});
const transaction = (work) => broker.getLocalService("shop").transaction(null, work);
const rowsCollection = (source) => source.collection(name);
const toPerson = (email) => ({ email });
const EMAILS = ["ada", "ben", "taken", "cem"];
const CASE_INSENSITIVE = { collation: { locale: "en", strength: 2 } };
const IF_ACTIVE = { partialFilterExpression: { $or: [{ isActive: true }] } };

let name = "";
/** Creates a collection for one test, with a unique index and some documents. */
async function prepare(key, options = {}, documents = []) {
  name = `rows-${randomUUID()}`;
  await db.createCollection(name);
  if (!key._id) await rowsCollection(db).createIndex(key, { unique: true, ...options });
  if (documents.length > 0) await rowsCollection(db).insertMany(documents);
  await refreshCatalog(db);
}
beforeEach(() => prepare({ email: 1 }, {}, [toPerson("taken")]));

async function expectNothingStored(work) {
  const read = async () => [await rowsCollection(db).find().toArray(), await published()];
  const before = await read();
  const importing = transaction(async (tx) => {
    await work(tx);
    tx.publish("import.done", {});
  });
  await expect(importing).rejects.toMatchObject({ code: 11000 });
  expect(await read()).toEqual(before);
}
const insertAll = (rows) => async (tx) => {
  for await (const row of rows) await rowsCollection(tx).insertOne(row);
};

/**
 * Runs a find-or-create that loses a race. Its first run calls `create` outside the transaction, as a competitor would,
 * and then inside it. Its second run must find the rows and commit.
 */
async function loseRace(create) {
  let runs = 0;
  const result = await transaction(async (tx) => {
    if (++runs > 1) return "found";
    await create(db);
    await create(tx);
  });
  expect([result, runs]).toEqual(["found", 2]);
}

it.each([
  [
    "a generator",
    () =>
      (async function* () {
        yield* EMAILS;
      })(),
  ],
  ["an array's iterator", () => EMAILS.values()],
  ["a stream", () => Readable.from(EMAILS)],
  [
    "readline",
    () => createInterface(Readable.from(EMAILS.join("\n")))[Symbol.asyncIterator](),
  ],
  [
    "a cursor",
    () => db.aggregate([{ $documents: EMAILS.map(toPerson) }]).map(({ email }) => email),
  ],
])("an import from %s fails at a duplicate key, and stores nothing", async (_, open) => {
  const emails = open();
  await expectNothingStored(async (tx) => {
    for await (const email of emails) await rowsCollection(tx).insertOne({ email });
  });
});

it("an import that removes rows from its input array fails at a duplicate key, instead of committing other rows in a rerun", async () => {
  const rows = ["ada", "taken", "ben", "cem"].map(toPerson);
  await expectNothingStored((tx) => rowsCollection(tx).insertMany(rows.splice(0, 2)));
});

it.each([
  [
    "catches the error",
    (tx, row) =>
      rowsCollection(tx)
        .insertOne(row)
        .catch(() => {}),
  ],
  [
    "reads after each row",
    (tx, row) =>
      rowsCollection(tx)
        .insertOne(row)
        .then(() => rowsCollection(tx).findOne(row)),
  ],
  ["uses later", (tx, row) => rowsCollection(tx).later.insertOne(row)],
  [
    "uses upserts",
    (tx, row) =>
      rowsCollection(tx).later.updateOne(
        { _id: `id of ${row.email}` },
        { $set: row },
        { upsert: true },
      ),
  ],
  [
    "sends the earlier rows at once",
    (tx, row) =>
      rowsCollection(tx).insertMany([row], row.email === "taken" ? undefined : {}),
  ],
])("an import that %s fails at a duplicate key", async (_, insert) => {
  const rows = ["ada", "taken"].map(toPerson).values();
  await expectNothingStored(async (tx) => {
    for (const row of rows) await insert(tx, row);
    await tx.collection("log").insertOne({});
  });
});

it("an import that commits directly through the MongoDB session fails at a duplicate key", async () => {
  const rows = EMAILS.map(toPerson).values();
  await expectNothingStored(async (tx) => {
    await insertAll(rows)(tx);
    await rowsCollection(tx).countDocuments({});
    await tx.session.commitTransaction();
  });
});

const [FIRST_ID, SECOND_ID] = [new ObjectId(), new ObjectId()];
it.each([
  ["_id", { _id: 1 }, {}, [{ _id: FIRST_ID }], [{ _id: SECOND_ID }, { _id: FIRST_ID }]],
  ["an empty", { email: 1 }, {}, [], [{ email: "ada" }, { email: "ada" }]],
  [
    "a compound",
    { club: 1, "contact.email": 1 },
    {},
    [
      { club: 1, contact: { email: "ada" } },
      { club: 2, contact: { email: "ben" } },
    ],
    [
      { club: 1, contact: { email: "ben" } },
      { club: 1, contact: { email: "ada" } },
    ],
  ],
  [
    "a case-insensitive",
    { email: 1 },
    CASE_INSENSITIVE,
    [],
    [{ email: "ada" }, { email: "ADA" }],
  ],
  [
    "a partial",
    { email: 1 },
    IF_ACTIVE,
    [
      { email: "ada", isActive: true },
      { email: "ben", isActive: false },
    ],
    [
      { email: "ben", isActive: true },
      { email: "ada", isActive: true },
    ],
  ],
  [
    "a multikey",
    { "cards.number": 1 },
    {},
    [{ cards: [{ number: 1 }] }],
    [{ cards: [{ number: 2 }] }, { cards: [{ number: 1 }] }],
  ],
])(
  "an import fails at a duplicate key in %s index",
  async (_, key, options, stored, rows) => {
    await prepare(key, options, stored);
    await expectNothingStored(insertAll(rows.values()));
  },
);

it("an import fails at a duplicate key that contains the generated id of its parent document", async () => {
  await prepare({ importId: 1, email: 1 }, {}, [{ importId: FIRST_ID, email: "ada" }]);
  const emails = ["ada", "ada"].values();
  await expectNothingStored(async (tx) => {
    const { insertedId: importId } = await tx.collection("log").insertOne({});
    for (const email of emails) await rowsCollection(tx).insertOne({ importId, email });
  });
});

it("when several imports share a commit, only the one with the duplicate key fails", async () => {
  const imports = Array.from({ length: 20 }, (_, n) =>
    [`first ${n}`, n === 10 ? "taken" : `second ${n}`].map(toPerson).values(),
  );
  const outcomes = await Promise.allSettled(
    imports.map((rows) => transaction(insertAll(rows))),
  );
  expect(outcomes.flatMap(({ reason }, n) => (reason ? [n, reason.code] : []))).toEqual([
    10, 11000,
  ]);
  expect(await rowsCollection(db).countDocuments()).toBe(1 + 2 * 19);
});

it.each([
  [
    "a compound",
    { club: 1, email: 1 },
    {},
    () => [{ email: "ada" }, { club: 1, email: "ben" }],
  ],
  [
    "a multikey",
    { "cards.number": 1 },
    {},
    () => [{ cards: [{ number: 1 }] }, { cards: [{ number: 2 }, { number: 3 }] }],
  ],
  [
    "a partial",
    { email: 1 },
    IF_ACTIVE,
    () => [
      { email: "ada", isActive: true },
      { email: "ben", isActive: true },
      { email: "cem" },
    ],
  ],
  ["a sparse", { email: 1 }, { sparse: true }, () => [{ email: "ada" }, { name: "Ben" }]],
  ["the _id", { _id: 1 }, {}, () => [{ _id: FIRST_ID }, { idFrom: "the driver" }]],
  [
    "the _id",
    { _id: 1 },
    {},
    () => [{ _id: "folder" }, { _id: randomUUID() }, { _id: new ObjectId() }],
  ],
])(
  "a find-or-create of several documents commits after a concurrent insert of the same key in %s index",
  async (_, key, options, createRows) => {
    await prepare(key, options);
    await loseRace((source) => rowsCollection(source).insertMany(createRows()));
  },
);

it("a find-or-create commits after a concurrent insert of the same case-insensitive key in another letter case", async () => {
  await prepare({ email: 1 }, CASE_INSENSITIVE);
  await loseRace((source) =>
    rowsCollection(source).insertMany(
      (source === db ? ["ADA", "BEN"] : ["ada", "ben"]).map(toPerson),
    ),
  );
});

it.each([
  ["as an ObjectId", (id) => id],
  ["as a string", String],
  ["in a path", (id) => `/folders/${id}/`],
])(
  "a find-or-create of nested documents commits, although a child's unique key contains its parent's generated id %s",
  async (_, toKey) => {
    await prepare({ parentId: 1, title: 1 });
    await loseRace(async (source) => {
      const { insertedId } = await rowsCollection(source).insertOne({
        parentId: toKey(FIRST_ID),
        title: "a",
      });
      await rowsCollection(source).insertOne({ parentId: toKey(insertedId), title: "b" });
    });
  },
);

it("an import fails at a duplicate key if its ids are strings in the form of ObjectIds", async () => {
  await prepare({ _id: 1 }, {}, [{ _id: `${FIRST_ID}` }]);
  const rows = [SECOND_ID, FIRST_ID].map((id) => ({ _id: `${id}` }));
  await expectNothingStored(insertAll(rows.values()));
});

it("a find-or-create with upserts commits after a concurrent insert of the same key", async () => {
  await loseRace(async (source) => {
    const rows = rowsCollection(source).later ?? rowsCollection(source);
    for (const email of ["ada", "ben"]) {
      const _id = randomUUID();
      await rows.updateOne({ _id }, { $setOnInsert: { email } }, { upsert: true });
      await rows.updateOne({ _id }, { $inc: { visits: 1 } });
    }
    await source.collection("log").insertOne({});
  });
});

it("concurrent find-or-creates of overlapping lists either commit, or throw the error that their rerun raised", async () => {
  const findOrCreate = (emails) => {
    const creating = transaction(async (tx) => {
      for (const email of emails)
        if (!(await rowsCollection(db).findOne({ email })))
          await rowsCollection(tx)
            .insertOne({ email })
            .catch((error) => {
              throw error.code === 11000 ? new Error("Lost twice.") : error;
            });
    });
    return creating.then(
      () => "stored",
      ({ message }) => message,
    );
  };
  const lists = Array.from({ length: 20 }, (_, n) => ["shared", `own ${n}`, "common"]);
  const outcomes = await Promise.all(lists.map(findOrCreate));
  expect(
    outcomes.filter((outcome) => outcome !== "stored" && outcome !== "Lost twice."),
  ).toEqual([]);
  const stored = outcomes.filter((outcome) => outcome === "stored").length;
  expect(await rowsCollection(db).countDocuments()).toBe(3 + stored);
});

it("a transaction that is rerun after a duplicate key commits if it then inserts all rows except the duplicate", async () => {
  let runs = 0;
  await transaction((tx) =>
    rowsCollection(tx).insertMany(
      EMAILS.filter((email) => email !== "taken" || ++runs === 1).map(toPerson),
    ),
  );
  expect([runs, await rowsCollection(db).countDocuments()]).toEqual([2, 4]);
});

it("a transaction that is rerun after a duplicate key may delete the existing document instead of inserting one", async () => {
  let runs = 0;
  await transaction((tx) =>
    rowsCollection(tx)[++runs === 1 ? "insertOne" : "deleteOne"](toPerson("taken")),
  );
  expect(await rowsCollection(db).countDocuments()).toBe(0);
});

it("a transaction that picks another unique value when rerun commits, and one warning mentions `retry: false`", async () => {
  using warn = jest.spyOn(process, "emitWarning").mockImplementation(() => {});
  const codes = ["taken", "free", "taken", "also free"];
  const draw = async (tx) => {
    await tx.collection("log").insertOne({ _id: randomUUID() });
    await rowsCollection(tx).insertOne({ _id: randomUUID(), email: codes.shift() });
  };
  await transaction(draw);
  await transaction(draw);
  expect(await rowsCollection(db).countDocuments()).toBe(3);
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining("retry: false"), { code: "BACKBONE_FUNCTION_REPEATED" }],
  ]);
});

it("an import without duplicates needs two database commands, and checking 100 keys after a rerun needs one query", async () => {
  const createRows = (prefix) =>
    Array.from({ length: 100 }, (_, n) => toPerson(`${prefix} ${n}`));
  await transaction((tx) => rowsCollection(tx).insertMany(createRows("first")));
  commands.length = 0;
  await transaction((tx) => rowsCollection(tx).insertMany(createRows("second")));
  expect(commands).toEqual(["insert", "commitTransaction"]);
  await loseRace((source) => rowsCollection(source).insertMany(createRows("third")));
  expect(commands.filter((command) => command === "aggregate")).toHaveLength(1);
});
