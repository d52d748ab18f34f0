/**
 * Tests that an event handler gets the error of a buffered insert at its `await`, by running a second time.
 * @jest-sandbox because it expects warnings that a process emits only once
 */
import { beforeEach, describe, expect, it, jest } from "@jest/globals";
import { MongoBulkWriteError, MongoServerError } from "mongodb";
import { testServers } from "#harness/servers";
import { isolateWithHandler } from "../../support/fixtures/in-handler.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const notify = jest.fn();
const { broker, db, inHandler } = await setUp(async (defer) => {
  const service = await isolateWithHandler(
    { mongoUrl: testServers().mongoUrl },
    { notify },
  );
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
  return inHandler(async (tx) => {
    for (const name of names) await insert(tx, name);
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
])("importing an invalid row %s", (_, names, isLogged) => {
  const importAndCatch = (insert) =>
    importPeople(
      async (tx, name) => {
        if (isLogged) await tx.collection("log").insertOne({ name });
        await insert(tx, name);
      },
      undefined,
      names,
    ).catch((error) => error);

  it("the import throws the same error as a direct insertOne, and stores nothing", async () => {
    const [error, direct] = [
      await importAndCatch(add),
      await add(db, "invalid").catch((directError) => directError),
    ];
    const read = ({ name, code }) => ({ name, code });
    expect(error).toBeInstanceOf(MongoServerError);
    expect([read(error), await countPeople()]).toEqual([read(direct), 1]);
  });

  it("the import throws insertMany's bulk write error, and stores nothing", async () => {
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
])("an import with an invalid row fails, even if it then %s", async (_, finish) => {
  const readFirst = (tx) =>
    tx
      .collection("people")
      .countDocuments({})
      .then(() => finish(tx));
  await expect(importPeople(add, readFirst)).rejects.toMatchObject({ code: INVALID });
  expect([await countPeople(), notify.mock.calls]).toEqual([1, []]);
});

it.each([
  ["an empty insertMany", (log) => log.insertMany([])],
  ["an update without operators", (log) => log.updateOne({}, { name: "ada" })],
])(
  "an import with an invalid row fails, even if it catches the error of %s",
  async (_, write) => {
    const finish = async (tx) => {
      await write(tx.collection("log")).catch(() => {});
    };
    await expect(importPeople(add, finish)).rejects.toMatchObject({ code: INVALID });
    expect(await countPeople()).toBe(1);
  },
);

it("an import that wraps a nested transaction's error fails with the wrapped error", async () => {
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
  const result = inHandler(async (tx) => {
    for (const name of ["ada", "taken", "cem"]) await add(tx, name).catch(() => {});
  });
  await expect(result).rejects.toMatchObject({ code: 11000 });
  expect(await countPeople()).toBe(1);
});

describe("handlers that may be rerun safely", () => {
  it("a find-or-create that reads outside its transaction commits after a concurrent insert of the same key", async () => {
    const result = await inHandler(async (tx) => {
      if (await db.collection("people").findOne(person("ada")))
        return add(tx, "ben").then(() => "found");
      await add(db, "ada");
      await add(tx, "ada");
    });
    expect([result, await countPeople()]).toEqual(["found", 3]);
  });

  it("a handler that catches a duplicate key error can call an action exactly once, and then throw its own error", async () => {
    const result = inHandler((tx) =>
      add(tx, "taken").catch(async () => {
        await broker.call("shop.notify");
        throw new Error("This address is taken.");
      }),
    );
    await expect(result).rejects.toThrow("This address is taken.");
    expect(notify).toHaveBeenCalledTimes(1);
  });

  it("a handler commits after catching an error that does not abort the transaction", async () => {
    const huge = { ...person("ada"), photo: "x".repeat(2 ** 24) };
    await inHandler((tx) =>
      tx
        .collection("people")
        .insertMany([huge, person("ben")])
        .catch(() => add(tx, "ada")),
    );
    expect(await countPeople()).toBe(2);
  });

  it("a handler commits if the error that it catches makes it skip a write that would fail", async () => {
    const huge = { photo: "x".repeat(2 ** 24) };
    await inHandler(async (tx) => {
      try {
        await tx.collection("log").insertMany([huge]);
        await tx.collection("people").updateOne({}, { $inc: { contact: 1 } });
      } catch {
        await add(tx, "ada");
      }
    });
    expect(await countPeople()).toBe(2);
  });

  // This test must be the last, because it makes the service stop deferring inserts.
  it("a handler that uses tx.session after an insert commits, with a warning", async () => {
    using warn = jest.spyOn(process, "emitWarning").mockImplementation(() => {});
    await inHandler(async (tx) => {
      await add(tx, "ada");
      await db.collection("people").insertOne(person("ben"), { session: tx.session });
    });
    expect(await countPeople()).toBe(3);
    expect(warn.mock.calls[0][0]).toContain("take tx.session before the first insert");
  });
});
