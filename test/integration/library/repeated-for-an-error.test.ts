/**
 * Tests that a function that runs a second time only to receive an error never commits. Most imports here read their
 * rows from an iterator, so a second run would see fewer rows.
 */
import { beforeEach, describe, expect, it, jest } from "@jest/globals";
import { MongoBulkWriteError, MongoServerError } from "mongodb";
import { outboxMixin } from "#backbone";
import { isolate } from "#backbone/testing";
import { testServers } from "../../../proof/world/servers.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const notify = jest.fn();
const { broker, db } = await setUp(async (defer) => {
  const schema = { name: "shop", mixins: [outboxMixin()], actions: { notify } };
  const service = await isolate(schema, { mongoUrl: testServers().mongoUrl });
  defer(() => service.stop());
  await service.db.createCollection("people", {
    validator: { "contact.email": { $ne: "invalid@example.com" } },
  });
  await service.db
    .collection("people")
    .createIndex({ "contact.email": 1 }, { unique: true });
  await service.db.createCollection("log");
  return service;
});
const transaction = (work, options) =>
  broker.getLocalService("shop").transaction(null, work, options);
const person = (name) => ({ contact: { email: `${name}@example.com` } });
const add = (tx, name) => tx.collection("people").insertOne(person(name));
const countPeople = () => db.collection("people").countDocuments();

/** MongoDB's code for a document that the validator rejects. */
const INVALID = 121;

function importPeople(
  insert,
  finish = () => "imported",
  names = ["ada", "invalid", "cem"],
) {
  const rows = names.values();
  return transaction(async (tx) => {
    for (const name of rows) await insert(tx, name);
    return finish(tx);
  });
}

beforeEach(async () => {
  notify.mockClear();
  await db.collection("people").deleteMany({});
  await add(db, "taken");
});

describe.each([
  ["among others", undefined, false],
  ["alone", ["invalid"], false],
  ["beside another collection", undefined, true],
])("an invalid row %s", (_, names, isLogged) => {
  const importAndCatch = (insert) =>
    importPeople(
      async (tx, name) => {
        if (isLogged) await tx.collection("log").insertOne({ name });
        await insert(tx, name);
      },
      undefined,
      names,
    ).catch((error) => error);

  it("fails with the error of insertOne", async () => {
    const [error, direct] = [
      await importAndCatch(add),
      await add(db, "invalid").catch((directError) => directError),
    ];
    const read = ({ name, code }) => ({ name, code });
    expect(error).toBeInstanceOf(MongoServerError);
    expect([read(error), await countPeople()]).toEqual([read(direct), 1]);
  });

  it("fails with the error of insertMany", async () => {
    const error = await importAndCatch((tx, name) =>
      tx.collection("people").insertMany([person(name)]),
    );
    expect(error).toBeInstanceOf(MongoBulkWriteError);
    expect([error.code, error.writeErrors[0].code, await countPeople()]).toEqual([
      INVALID,
      INVALID,
      1,
    ]);
  });
});

it.each([
  ["commits", (tx) => tx.session.commitTransaction()],
  ["aborts", (tx) => tx.session.abortTransaction()],
  ["calls an action", () => broker.call("shop.notify")],
])("an import with an invalid row fails, also if it then %s", async (_, finish) => {
  const readFirst = (tx) =>
    tx
      .collection("people")
      .countDocuments({})
      .then(() => finish(tx));
  await expect(importPeople(add, readFirst)).rejects.toMatchObject({ code: INVALID });
  expect([await countPeople(), notify.mock.calls]).toEqual([1, []]);
});

it("an import fails with the error that it has made of an inner transaction's", async () => {
  const reserve = (name) =>
    transaction(async (tx) => {
      await tx.collection("log").insertOne({ name });
      if (name === "ben") throw new Error("Sold out.");
    });
  const insert = (tx, name) =>
    add(tx, name)
      .then(() => reserve(name))
      .catch(({ message }) => Promise.reject(new Error(`${name}: ${message}`)));
  await expect(importPeople(insert, undefined, ["ada", "ben", "cem"])).rejects.toThrow(
    "ben: Sold out.",
  );
  expect(await countPeople()).toBe(1);
});

it("an import from an array fails at a duplicate key, even if it catches the error", async () => {
  const result = transaction(async (tx) => {
    for (const name of ["ada", "taken", "cem"]) await add(tx, name).catch(() => {});
  });
  await expect(result).rejects.toMatchObject({ code: 11000 });
  expect(await countPeople()).toBe(1);
});

describe("a second run still", () => {
  it("commits a find-or-create that looks without its transaction, and has lost a race", async () => {
    const result = await transaction(async (tx) => {
      if (await db.collection("people").findOne(person("ada")))
        return add(tx, "ben").then(() => "found");
      await add(db, "ada");
      await add(tx, "ada");
    });
    expect([result, await countPeople()]).toEqual(["found", 3]);
  });

  it("lets a function catch the duplicate key, call an action, and throw its own error", async () => {
    const result = transaction((tx) =>
      add(tx, "taken").catch(async () => {
        await broker.call("shop.notify");
        throw new Error("This address is taken.");
      }),
    );
    await expect(result).rejects.toThrow("This address is taken.");
    expect(notify).toHaveBeenCalledTimes(1);
  });

  it("commits the neighbours of a function that fails in a shared commit", async () => {
    const outcomes = await Promise.allSettled(
      ["ada", "ben", "taken", "cem"].map((name) =>
        transaction((tx) => add(tx, name), { group: "all" }),
      ),
    );
    expect(outcomes.map(({ reason }) => reason?.code)).toEqual([
      undefined,
      undefined,
      11000,
      undefined,
    ]);
    expect(await countPeople()).toBe(4);
  });

  it("commits a function that handles an error which ends no transaction", async () => {
    const huge = { ...person("ada"), photo: "x".repeat(2 ** 24) };
    await transaction((tx) =>
      tx
        .collection("people")
        .insertMany([huge, person("ben")])
        .catch(() => add(tx, "ada")),
    );
    expect(await countPeople()).toBe(2);
  });

  // This test must be the last, because it makes the service stop deferring inserts.
  it("commits a function that takes the session after an insert", async () => {
    await transaction(async (tx) => {
      await add(tx, "ada");
      await db.collection("people").insertOne(person("ben"), { session: tx.session });
    });
    expect(await countPeople()).toBe(3);
  });
});
