/** Tests `tx.lock`, both between transactions and between parallel branches of one transaction. */
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "@jest/globals";
import { MongoClient } from "mongodb";
import { consumerMixin, outboxMixin } from "#backbone";
import { withDeadline } from "#harness/waits";
import { setUp } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const PEOPLE = [0, 1, 2, 3, 4, 5];
const hasFreeSeat = async (tx, course) =>
  (await tx.collection("seats").countDocuments({ course })) < 3;
/**
 * Locks the course and takes a seat if one is free. `before` and `after` add delays in milliseconds, as a call to
 * another service would. `checksFirst` checks for a free seat before locking.
 */
async function takeSeat(tx, course, { before = 0, after = 0, checksFirst = false } = {}) {
  if (before) await sleep(before);
  const wasFree = checksFirst && (await hasFreeSeat(tx, course));
  await tx.lock(course);
  const isFree = checksFirst ? wasFree : await hasFreeSeat(tx, course);
  if (after) await sleep(after);
  if (isFree) await tx.collection("seats").insertOne({ course });
}

const { ground, transaction } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  const handleAll = (arrivals) =>
    Promise.all(arrivals.map(({ event, tx }) => takeSeat(tx, event.payload.course)));
  const school = {
    name: "school",
    mixins: [consumerMixin()],
    consumes: { "person.registered": { lingerMs: 1_000, handleAll } },
  };
  const broker = await ground.start([school], { prefetch: PEOPLE.length });
  const service = broker.getLocalService("school");
  return { ground, transaction: (...args) => service.transaction(null, ...args) };
});
const countSeats = async (course) =>
  (await ground.all("school", "seats", { course })).length;
const forAllPeople = (work) => Promise.all(PEOPLE.map(work));

describe("tx.lock prevents overbooking a course with three seats", () => {
  it("concurrent transactions take only three seats, even if they read before locking or are grouped", async () => {
    const groups = [undefined, { group: "a" }, { group: "b" }];
    const book = (_, n) =>
      transaction((tx) => takeSeat(tx, "yoga", { checksFirst: true }), groups[n % 3]);
    await Promise.all(Array.from({ length: 12 }, book));
    expect(await countSeats("yoga")).toBe(3);
  });

  it("parallel nested transactions take turns and take only three seats", async () => {
    await transaction(async (outer) => {
      await forAllPeople((n) =>
        transaction((tx) => takeSeat(tx, "inner", { before: n % 2, after: 2 })),
      );
      await takeSeat(outer, "inner");
    });
    expect(await countSeats("inner")).toBe(3);
  });

  it("nested transactions take only three seats after the outer function has read the seats", async () => {
    await transaction(async (outer) => {
      await hasFreeSeat(outer, "seen");
      await forAllPeople(() => transaction((tx) => takeSeat(tx, "seen")));
    });
    expect(await countSeats("seen")).toBe(3);
  });

  it("a batch of events in one `handleAll` call takes only three seats, without a failed attempt", async () => {
    await transaction(async (tx) => {
      for (const _ of PEOPLE) tx.publish("person.registered", { course: "batch" });
    });
    await ground.settled();
    expect([await countSeats("batch"), await ground.all("school", "attempts")]).toEqual([
      3,
      [],
    ]);
  });

  it("a function that locks the same key repeatedly takes only three seats", async () => {
    await transaction(async (tx) => {
      await Promise.all([tx.lock("again"), tx.lock("again")]);
      await hasFreeSeat(tx, "again");
      for (const n of PEOPLE) await takeSeat(tx, "again", { before: n % 2 });
      await transaction((inner) => takeSeat(inner, "again"));
      await tx.collection("seats").updateMany({ course: "again" }, { $set: { n: 1 } });
    });
    expect(await countSeats("again")).toBe(3);
  });

  it("the outer transaction can still write after each nested transaction has locked its key twice concurrently", async () => {
    const lockTwice = (tx) => Promise.all([tx.lock("twice"), tx.lock("twice")]);
    await transaction(async (tx) => {
      await takeSeat(tx, "twice");
      await forAllPeople(() =>
        transaction(async (inner) => {
          await lockTwice(inner);
          if (await hasFreeSeat(inner, "twice"))
            await inner.collection("seats").insertOne({ course: "twice" });
        }),
      );
      await tx.collection("notes").insertOne({});
    });
    expect(await countSeats("twice")).toBe(3);
  });
});

describe("parallel branches of one transaction", () => {
  it.each([
    ["at once", () => ({})],
    ["with a pause after the check", (n) => ({ before: 1 + n, after: 200 })],
    ["after the check", () => ({ checksFirst: true })],
  ])(
    "branches that lock the same key %s fail with the key's name, even if the error is caught",
    async (course, buildOptions) => {
      const result = transaction((tx) =>
        forAllPeople((n) => takeSeat(tx, course, buildOptions(n)).catch(() => {})),
      );
      await expect(result).rejects.toMatchObject({
        code: "TRANSACTION_LOCK_SHARED",
        message: expect.stringContaining(`"${course}"`),
      });
      expect(await countSeats(course)).toBe(0);
    },
  );

  it("nested transactions fail if they rely on a read from before they got the lock", async () => {
    const result = transaction(() =>
      forAllPeople(() =>
        transaction((tx) => takeSeat(tx, "stale", { checksFirst: true })),
      ),
    );
    await expect(result).rejects.toMatchObject({ code: "TRANSACTION_LOCK_SHARED" });
    expect(await countSeats("stale")).toBe(0);
  });

  it("branches fail if they concurrently lock a key that the function already holds", async () => {
    const result = transaction(async (tx) => {
      await tx.lock("held");
      await forAllPeople(() => takeSeat(tx, "held").catch(() => {}));
    });
    await expect(result).rejects.toMatchObject({ code: "TRANSACTION_LOCK_SHARED" });
  });

  describe.each([
    ["returns", () => {}],
    ["reads again", (tx) => tx.collection("courses").findOne({})],
    ["takes a note", (tx) => tx.collection("notes").insertOne({})],
  ])("a helper function that reads, takes a lock and then %s", (name, afterLock) => {
    const book = async (tx, course) => {
      await tx
        .collection("courses")
        .findOne({})
        .then(() => tx.lock(course).then(() => afterLock(tx)));
      if (await hasFreeSeat(tx, course))
        await tx.collection("seats").insertOne({ course });
    };

    it("parallel calls with the same key fail, even if the function has locked the key before", async () => {
      for (const before of [() => {}, book]) {
        const result = transaction(async (tx) => {
          await before(tx, name);
          await forAllPeople(() => book(tx, name).catch(() => {}));
        });
        await expect(result).rejects.toMatchObject({ code: "TRANSACTION_LOCK_SHARED" });
      }
    });

    it("calls succeed if they run in sequence, as nested transactions, or with different keys", async () => {
      await transaction(async (tx) => {
        await Promise.all([
          Array.fromAsync(PEOPLE, () => book(tx, `${name} in turn`)),
          forAllPeople(() => transaction((inner) => book(inner, `${name} inner`))),
          forAllPeople((n) => book(tx, `${name} ${n}`)),
        ]);
      });
      expect(await countSeats({ $regex: `^${name}` })).toBe(3 + 3 + 6);
    });
  });

  it("branches may each lock a different key", async () => {
    await transaction((tx) => forAllPeople((n) => takeSeat(tx, `own ${n}`)));
    expect(await countSeats({ $regex: "^own" })).toBe(6);
  });

  it("branches may lock the same key if they read nothing", async () => {
    const add = (tx) =>
      tx.lock("blind").then(() => tx.collection("seats").insertOne({ course: "blind" }));
    await transaction((tx) => forAllPeople(() => add(tx)));
    expect(await countSeats("blind")).toBe(6);
  });
});

describe("parallel branches that share a lock key", () => {
  const take = async (tx, name, read, written = read) => {
    await tx.lock(name);
    const [found] = await tx.collection(name).find(read).toArray();
    await tx
      .collection(name)
      .updateOne(written, { $set: { taken: (found?.taken ?? 0) + 1 } }, { upsert: true });
  };
  const listTaken = async (name) =>
    (await ground.all("school", name)).map(({ taken }) => taken);

  it("branches may each change a different document, whenever they start", async () => {
    await transaction((tx) => forAllPeople((_id) => take(tx, "stock", { _id })));
    await transaction((tx) =>
      forAllPeople(async (_id) => {
        for (let left = _id; left > 0; left--) await tx.collection("notes").findOne({});
        await take(tx, "stock", { _id });
      }),
    );
    expect(await listTaken("stock")).toEqual(Array(6).fill(2));
  });

  it.each([
    ["the same id", () => [{ _id: 1 }]],
    ["a neighbour's id", (_id) => [{ _id: { $in: [_id, _id - 1] } }, { _id }]],
    ["a read without an id", (_id) => [{}, { _id }]],
    ["a write without an id", (_id) => [{ _id }, {}]],
  ])(
    "branches fail if they could touch the same document through %s",
    async (_, listFilters) => {
      const result = transaction((tx) =>
        forAllPeople((n) => take(tx, "shelf", ...listFilters(n)).catch(() => {})),
      );
      await expect(result).rejects.toMatchObject({ code: "TRANSACTION_LOCK_SHARED" });
    },
  );

  it("nested transactions take turns, even if they lock two keys in opposite order", async () => {
    const transfer = (...names) =>
      transaction(async (tx) => {
        for (const name of names) await transaction(() => take(tx, name, { _id: 1 }));
      });
    await transaction(async (tx) => {
      await tx.collection("anna").countDocuments({});
      await forAllPeople((n) =>
        n % 2 ? transfer("anna", "boris") : transfer("boris", "anna"),
      );
    });
    expect([await listTaken("anna"), await listTaken("boris")]).toEqual([[6], [6]]);
  });
});

it("nested transactions with different keys run concurrently, and each only once", async () => {
  const allLocked = Promise.withResolvers();
  let holders = 0;
  await transaction(() =>
    forAllPeople((n) =>
      transaction(async (tx) => {
        await tx.lock(`article ${n}`);
        if (++holders === PEOPLE.length) allLocked.resolve();
        await withDeadline(4_000, allLocked.promise);
      }),
    ),
  );
  expect(holders).toBe(PEOPLE.length);
});

it("three nested transactions in a lock cycle all finish, even if they catch errors", async () => {
  const step = (n) =>
    transaction(async (tx) => {
      for (const course of [`ring ${n}`, `ring ${(n + 1) % 3}`])
        await takeSeat(tx, course);
    }).catch(() => {});
  await transaction(() => Promise.all([0, 1, 2].map(step)));
  expect(await countSeats({ $regex: "^ring" })).toBe(6);
});

it("a lock timeout names the key, also for a deadlock between branches of one transaction", async () => {
  const [locked, done] = [Promise.withResolvers(), Promise.withResolvers()];
  const holding = transaction(async (tx) => {
    locked.resolve(await tx.lock("busy"));
    await done.promise;
  });
  await locked.promise;
  const waitForEachOther = (first, lockSecond) =>
    transaction((outer) => {
      const other = sleep(0).then(() => lockSecond(outer));
      return transaction((tx) => tx.lock(first).then(() => other));
    });
  const withOwnKeys = waitForEachOther("b", () => transaction((tx) => tx.lock("c")));
  const errors = await Promise.all(
    [
      transaction((tx) => tx.lock("busy")),
      waitForEachOther("a", (tx) => tx.lock("a")),
    ].map((result) => result.catch((error) => error)),
  );
  done.resolve();
  await Promise.all([holding, withOwnKeys]);
  expect(errors).toMatchObject([
    { code: 112, message: expect.stringContaining('holds the lock "busy"') },
    { code: "TRANSACTION_LOCK_SHARED", message: expect.stringMatching(/lock "a"/) },
  ]);
});

it("a node takes its first lock without reading from the `locks` collection", async () => {
  await transaction((tx) => tx.lock("earlier"));
  await using mongoClient = new MongoClient(ground.options.mongoUrl, {
    monitorCommands: true,
  });
  const read = [];
  mongoClient.on("commandStarted", ({ command }) => read.push(command.find));
  const school = { name: "school", mixins: [outboxMixin()] };
  const node = await ground.start([school], {
    mongoUrl: undefined,
    mongoClient,
    amqpUrl: false,
  });
  await node.getLocalService("school").transaction(null, (tx) => tx.lock("first"));
  await node.stop();
  expect(read).not.toContain("backbone.locks");
});

it("the first lock in a database succeeds with retry: false, also after a read", async () => {
  const node = await ground.start([{ name: "club", mixins: [outboxMixin()] }], {
    amqpUrl: false,
  });
  const book = (tx) => takeSeat(tx, "yoga", { checksFirst: true });
  await node.getLocalService("club").transaction(null, book, { retry: false });
  await node.stop();
  expect(await ground.all("club", "seats")).toHaveLength(1);
});

it("an application that owns the name of the lock collection starts, and only tx.lock fails", async () => {
  const db = ground.client.db(ground.options.database("doors"));
  await db.collection("backbone.locks").insertOne({ door: "front" });
  const node = await ground.start([{ name: "doors", mixins: [outboxMixin()] }], {
    amqpUrl: false,
  });
  await expect(
    node.getLocalService("doors").transaction(null, (tx) => tx.lock("front")),
  ).rejects.toThrow("collectionPrefix");
  await node.stop();
  expect(await db.collection("backbone.locks").indexes()).toHaveLength(1);
});

it("rejects a lock whose key is null", () =>
  expect(transaction((tx) => tx.lock(null))).rejects.toThrow("needs a text"));
