/**
 * Tests what happens after a duplicate key. An event handler, whose awaited inserts are buffered, runs again and may
 * commit. An import with `retry: false` fails without storing anything.
 */
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { Readable } from "node:stream";
import { beforeEach, expect, it } from "@jest/globals";
import { ObjectId } from "mongodb";
import { testServers } from "#harness/servers";
import { refreshCatalog } from "../../../mixins/base/mongo/catalog.ts";
import { isolateWithHandler } from "../../support/fixtures/in-handler.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { broker, db, published, inHandler } = await setUp(async (defer) => {
  const service = await isolateWithHandler({ mongoUrl: testServers().mongoUrl });
  defer(() => service.stop());
  await service.db.createCollection("log");
  return service;
});
const transaction = (work, options) =>
  broker.getLocalService("shop").transaction(null, work, options);
const rowsCollection = (source) => source.collection(name);
const toPerson = (email) => ({ email });
const EMAILS = ["ada", "ben", "taken", "cem"];

let name = "";
/** Creates a collection for one test, with a unique index and some documents. */
async function prepare(key, documents = []) {
  name = `rows-${randomUUID()}`;
  await db.createCollection(name);
  await rowsCollection(db).createIndex(key, { unique: true });
  if (documents.length > 0) await rowsCollection(db).insertMany(documents);
  await refreshCatalog(db);
}
beforeEach(() => prepare({ email: 1 }, [toPerson("taken")]));

async function expectNothingStored(work) {
  const read = async () => [await rowsCollection(db).find().toArray(), await published()];
  const before = await read();
  const importing = transaction(
    async (tx) => {
      await work(tx);
      tx.publish("import.done", {});
    },
    { retry: false },
  );
  await expect(importing).rejects.toMatchObject({ code: 11000 });
  expect(await read()).toEqual(before);
}

/**
 * Runs a find-or-create that loses a race. Its first run calls `create` outside the transaction, as a competitor would,
 * and then inside it. Its second run must find the rows and commit.
 */
async function loseRace(create) {
  let runs = 0;
  const result = await inHandler(async (tx) => {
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
])(
  "with retry: false, an import from %s fails at a duplicate key, and stores nothing",
  async (_, open) => {
    const emails = open();
    await expectNothingStored(async (tx) => {
      for await (const email of emails) await rowsCollection(tx).insertOne({ email });
    });
  },
);

it("with retry: false, an import that removes rows from its input array fails at a duplicate key", async () => {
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
])("with retry: false, an import that %s fails at a duplicate key", async (_, insert) => {
  const rows = ["ada", "taken"].map(toPerson).values();
  await expectNothingStored(async (tx) => {
    for (const row of rows) await insert(tx, row);
    await tx.collection("log").insertOne({});
  });
});

it.each([
  ["an ObjectId", () => new ObjectId()],
  ["a UUID with a prefix", () => `folder_${randomUUID()}`],
  ["a short random string", () => randomUUID().slice(0, 8)],
])(
  "a find-or-create of nested documents commits, although a child's unique key contains its parent's id, which is %s",
  async (_, createId) => {
    await prepare({ parentId: 1, title: 1 });
    await loseRace(async (source) => {
      const _id = createId();
      await rowsCollection(source).insertOne({ _id, parentId: null, title: "a" });
      await rowsCollection(source).insertOne({ parentId: _id, title: "b" });
    });
  },
);

it("a handler that inserts ten random codes commits ten others if one was taken", async () => {
  let runs = 0;
  await inHandler((tx) => {
    const codes = Array.from({ length: 10 }, () => randomUUID());
    if (++runs === 1) codes[5] = "taken";
    return rowsCollection(tx).insertMany(codes.map(toPerson));
  });
  expect([runs, await rowsCollection(db).countDocuments()]).toEqual([2, 11]);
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
    const creating = inHandler(async (tx) => {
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

it("a handler that is rerun after a duplicate key commits if it then inserts all rows except the duplicate", async () => {
  let runs = 0;
  await inHandler((tx) =>
    rowsCollection(tx).insertMany(
      EMAILS.filter((email) => email !== "taken" || ++runs === 1).map(toPerson),
    ),
  );
  expect([runs, await rowsCollection(db).countDocuments()]).toEqual([2, 4]);
});

it("a handler that is rerun after a duplicate key may delete the existing document instead of inserting one", async () => {
  let runs = 0;
  await inHandler((tx) =>
    rowsCollection(tx)[++runs === 1 ? "insertOne" : "deleteOne"](toPerson("taken")),
  );
  expect(await rowsCollection(db).countDocuments()).toBe(0);
});

it("a handler that picks another unique value when rerun commits", async () => {
  const codes = ["taken", "free", "taken", "also free"];
  const draw = async (tx) => {
    await tx.collection("log").insertOne({ _id: randomUUID() });
    await rowsCollection(tx).insertOne({ _id: randomUUID(), email: codes.shift() });
  };
  await inHandler(draw);
  await inHandler(draw);
  expect(await rowsCollection(db).countDocuments()).toBe(3);
});
