/**
 * Tests permanently failed jobs and their retry, the `onDeadLetter` compensation, and that slow jobs block only their
 * own type.
 * @jest-sandbox because it expects its own path in stack traces, which has a query string outside the sandbox
 */

import { once } from "node:events";
import { describe, expect, it, jest } from "@jest/globals";
import Type from "typebox";
import { consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { defineContract, event } from "#backbone/contracts";
import { replCommands } from "#backbone/repl";
import { waitFor } from "#harness/waits";
import { newId } from "../../../mixins/base/util/values/ids.ts";
import { archiveBatch } from "../../../mixins/dead-letters/archive-batch.ts";
import { LetterClosed, rejectIfClosed } from "../../../mixins/dead-letters/closed.ts";
import { DeadLetterOperations } from "../../../mixins/dead-letters/operations.ts";
import { FAILED_JOBS } from "../../../mixins/jobs/failed-jobs.ts";
import { JobRunner } from "../../../mixins/jobs/runner.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { toolsFor } from "../../support/tools.ts";
import { libraryGround, waitForDeadLetter } from "./ground.ts";

const THIS_FILE_LOCATION = /^test\/integration\/library\/failed-jobs\.test\.ts:\d+:\d+$/;
const broken = new Set();
const runs = [];
let hookFailures = 0;
const slow = Promise.withResolvers();
const recordEffect = (tx, what) => tx.collection("effects").insertOne({ what });
const charge = (kind, more = {}) => ({
  kind,
  async run({ data }) {
    runs.push(data.name);
    data.cents *= 100;
    if (broken.has(data.name))
      throw Object.assign(new Error(`Reset for ${data.name}.`), { code: "ECONNRESET" });
    return (tx) => recordEffect(tx, `charged ${data.name} ${data.cents}`);
  },
  retryAfter: () => null,
  ...more,
});
const kinds = [
  charge("charge", {
    giveUp:
      ({ data }) =>
      (tx) =>
        recordEffect(tx, `gave up ${data.name} ${data.cents}`),
  }),
  charge("throwing", { giveUp: () => null.field }),
  charge("refused", {
    giveUp: () => (tx) => recordEffect(tx, "half").then(() => null.field),
  }),
  charge("unkept", { keepFailed: false }),
  { kind: "slow", concurrency: 2, run: () => runs.push("slow") && slow.promise },
];
const contracts = [
  defineContract({
    service: "orders",
    events: {
      "order.placed": event({ name: Type.String() }),
      "user.deleted": event({ userId: Type.String() }, { erases: "userId" }),
    },
    consumes: [],
  }),
  defineContract({
    service: "cards",
    events: {},
    consumes: ["order.placed", "user.deleted"],
  }),
];

const { ground, broker } = await setUp(async (defer) => {
  const ground = await libraryGround(defer);
  defer(() => slow.resolve());
  const consumes = {
    "order.placed": {
      handle: ({ payload }, tx) =>
        broken.has(payload.name)
          ? payload.no.such
          : recordEffect(tx, `took ${payload.name}`),
      isFinal: () => true,
      async onDeadLetter({ payload }, tx, { error }) {
        await recordEffect(
          tx,
          `${this.name} cancelled ${payload.name} for ${error.code}`,
        );
        if (hookFailures-- > 0) throw new Error("Not yet.");
      },
    },
  };
  const services = [
    { name: "orders", mixins: [outboxMixin()] },
    { name: "cards", mixins: [consumerMixin(), jobsMixin({ kinds })], consumes },
  ];
  return { ground, broker: await ground.start(services, { contracts }) };
});
const transact = (name, work) =>
  broker.getLocalService(name).transaction(null, async (tx) => work(tx));
const effects = async (part) =>
  (await ground.all("cards", "effects", { what: new RegExp(part) })).map(
    ({ what }) => what,
  );
const listFailed = async (params = {}) =>
  (await broker.call("cards.failedJobs.list", params)).items;

async function failJobPermanently(kind, name, data = {}) {
  broken.add(name);
  await transact("cards", (tx) =>
    tx.schedule({ kind, key: name, data: { name, cents: 7, ...data } }),
  );
  await ground.settled();
  return (await listFailed({ kind }))[0];
}

async function runReplCommand(line, options = {}) {
  const [name, verb, id] = line.split(" ");
  let printed = "";
  await replCommands({ print: (text) => (printed += text) })
    .find(({ completable }) => completable.name === name)
    .action(broker, { verb, id, options });
  return printed;
}

describe("permanently failed jobs", () => {
  it("a failed job is stored with its error and code location, and an operator can retry it with its original data", async () => {
    const job = await failJobPermanently("charge", "kim");
    expect(job).toMatchObject({
      key: "kim",
      status: "open",
      failures: 1,
      error: { code: "ECONNRESET", place: expect.stringMatching(THIS_FILE_LOCATION) },
    });
    expect(runs).toEqual(["kim"]);
    expect(await runReplCommand("jobs")).toMatch(/cards +charge +0 +0 +0 +0 +1/);
    const list = await runReplCommand("jobs failed");
    expect(list).toContain(job.id);
    expect(list).toContain(`ECONNRESET: ${job.error.message}`);
    broken.delete("kim");
    expect(await runReplCommand(`jobs retry ${job.id}`, { service: "cards" })).toContain(
      "runs again",
    );
    await ground.settled();
    expect(await effects("kim")).toEqual(["gave up kim 7", "charged kim 700"]);
    await expect(
      broker.call("cards.failedJobs.retry", { id: job.id }),
    ).rejects.toMatchObject({ code: "FAILED_JOB_STATE" });
    expect(await listFailed({ status: "retried" })).toMatchObject([
      { id: job.id, closedBy: expect.stringMatching(/^operator:/) },
    ]);
  });

  it("a failed job's key can be reused, and the failed job can't be retried while a newer job has that key", async () => {
    const { id } = await failJobPermanently("charge", "lee");
    await transact("cards", (tx) =>
      tx.schedule({ kind: "charge", key: "lee", dueAt: Date.now() + 3_600_000 }),
    );
    await expect(broker.call("cards.failedJobs.retry", { id })).rejects.toThrow(
      "the same key",
    );
    await runReplCommand(`jobs discard ${id}`, {
      service: "cards",
      reason: "Paid in cash.",
    });
    const [stored] = await ground.all("cards", FAILED_JOBS, { _id: id });
    expect([stored.status, stored.reason, stored.data]).toEqual([
      "discarded",
      "Paid in cash.",
      undefined,
    ]);
  });

  it.each(["throwing", "refused"])(
    "a job is stored as failed even if its giveUp hook fails: %s",
    async (kind) => {
      expect(await failJobPermanently(kind, kind)).toMatchObject({
        error: { code: "ECONNRESET" },
        giveUpError: { code: "TypeError" },
      });
      expect(await ground.all("cards", "jobs", { kind })).toEqual([]);
      expect(await effects("half")).toEqual([]);
    },
  );

  it("a failed job is not stored if its type has keepFailed: false", async () => {
    expect(await failJobPermanently("unkept", "unkept")).toBeUndefined();
  });

  it("erasing a person removes their data from failed jobs, including jobs that fail afterwards", async () => {
    const userId = newId();
    const before = await failJobPermanently("charge", "ann", { to: [{ userId }] });
    await transact("orders", (tx) => tx.publish("user.deleted", { userId }));
    await ground.settled();
    const after = await failJobPermanently("charge", "ann", { userId });
    const stored = await ground.all("cards", FAILED_JOBS, {
      _id: { $in: [before.id, after.id] },
    });
    expect(stored.map(({ isErased }) => isErased)).toEqual([true, true]);
    expect(JSON.stringify(stored)).not.toMatch(new RegExp(`\\bann\\b|${userId}`));
    await expect(broker.call("cards.failedJobs.retry", { id: after.id })).rejects.toThrow(
      "erased",
    );
  });
});

it("a dead letter is compensated only once, and its event is then handled only if an operator replays it", async () => {
  const warn = jest.spyOn(broker.getLocalService("cards").logger, "warn");
  broken.add("max");
  hookFailures = 1;
  await transact("orders", (tx) => tx.publish("order.placed", { name: "max" }));
  const { id, place, errors } = await waitForDeadLetter(broker, "cards");
  expect([place, errors[0].place]).toEqual([
    expect.stringMatching(THIS_FILE_LOCATION),
    place,
  ]);
  expect(warn.mock.calls.join()).toContain(`(TypeError at ${place})`);
  await waitFor(async () => (await effects("max")).length, {
    message: "the compensation",
  });
  await expect(broker.call("cards.deadLetters.replay", { id })).rejects.toMatchObject({
    code: "DEAD_LETTER_COMPENSATED",
  });
  await broker.call("cards.deadLetters.replay", { id, force: true });
  await ground.settled();
  expect((await waitForDeadLetter(broker, "cards")).episode).toBe(2);
  expect(await effects("max")).toEqual(["cards cancelled max for TypeError"]);
  expect((await waitForDeadLetter(broker, "cards")).compensatedAt).toBeDefined();

  broken.delete("max");
  const from = new Date(Date.now() - 600_000).toISOString();
  await broker.call("orders.republishOutbox", { from, to: new Date().toISOString() });
  await ground.settled();
  expect(await effects("took max")).toEqual([]);
  await broker.call("cards.deadLetters.replay", { id, force: true });
  await ground.settled();
  expect(await effects("took max")).toHaveLength(1);
});

it("discarding a dead letter takes effect immediately, even on a node that has cached that there are none", async () => {
  const { backbone } = broker;
  const db = backbone.database("orders");
  const otherNodes = ground.client.db(db.databaseName);
  const eventId = newId();
  const receiveCopy = () =>
    rejectIfClosed(otherNodes, "orders", [
      { eventId, episode: 1, hasOnDeadLetter: false },
    ]);
  await receiveCopy();
  const message = { content: Buffer.from(JSON.stringify({ eventId })), properties: {} };
  await archiveBatch({ backbone, db, service: "orders" }, [message]);
  const operator = { actorId: "kim", correlationId: newId() };
  await new DeadLetterOperations(backbone, "orders", operator).discard({
    id: `orders:${eventId}`,
    reason: "A test.",
  });
  await expect(receiveCopy()).rejects.toThrow(LetterClosed);
});

it("stopping the runner aborts a long job's signal without using up an attempt", async () => {
  const signals = [];
  const runner = new JobRunner({
    service: "orders",
    backbone: broker.backbone,
    tools: toolsFor(broker, broker.logger),
    drainMs: 10,
  });
  await runner
    .add({
      kind: "export",
      run: (_, tools) => signals.push(tools.signal) && once(tools.signal, "abort"),
    })
    .start();
  await transact("orders", (tx) => tx.schedule({ kind: "export" }));
  const signal = await waitFor(() => signals[0], { message: "the run" });
  await runner.stop();
  expect(signal.aborted).toBe(true);
  expect(await ground.all("orders", "jobs")).toMatchObject([
    { attempts: 0, failures: 0, token: null },
  ]);
});

it("slow jobs block only jobs of their own type", async () => {
  await transact("cards", (tx) =>
    tx.schedule(...[1, 2, 3, 4, 5].map((key) => ({ kind: "slow", key }))),
  );
  await transact("cards", (tx) =>
    tx.schedule({
      kind: "charge",
      data: { name: "eve", cents: 1 },
      dueAt: Date.now() + 200,
    }),
  );
  await waitFor(async () => (await effects("eve")).length, { message: "the timer" });
  expect(runs.filter((runName) => runName === "slow")).toHaveLength(2);
  slow.resolve();
  await ground.settled();
  expect(runs.filter((runName) => runName === "slow")).toHaveLength(5);
});

describe("applications whose own names collide with the library's", () => {
  const db = ground.client.db(ground.options.database("blog"));
  const read = (name) => db.collection(name).find().toArray();
  const ownDocument = {
    _id: "own",
    service: "mail",
    status: "open",
    closedAt: new Date(0),
  };
  const storeAsIn120 = async (_id) => {
    const { error, failedAt } = {
      error: { code: "X", message: "" },
      failedAt: new Date(),
    };
    const job = {
      _id,
      service: "mail",
      kind: "charge",
      key: _id,
      cause: {},
      failures: 1,
    };
    await db
      .collection("failed_jobs")
      .insertOne({ ...job, error, failedAt, status: "open" });
  };
  let blog: typeof broker;

  it("the application's collections stay intact, and failed jobs that 1.2.0 stored in them are moved out", async () => {
    for (const name of ["failed_jobs", "node_reports"])
      await db.collection(name).insertOne(ownDocument);
    await db.collection("failed_jobs").createIndexes([
      { key: { status: 1, service: 1, _id: 1 } },
      {
        key: { closedAt: 1 },
        partialFilterExpression: { closedBy: { $exists: true } },
        expireAfterSeconds: 60,
      },
    ]);
    await storeAsIn120("before");
    const services = [
      { name: "mail", mixins: [jobsMixin({ kinds })] },
      {
        name: "sms",
        mixins: [
          jobsMixin({ kinds: [] }),
          { actions: { "failedJobs.retry": () => "again" } },
        ],
        actions: { "failedJobs.list": { handler: () => "own" } },
      },
    ];
    blog = await ground.start(services, {
      database: () => db.databaseName,
      amqpUrl: false,
    });
    expect(await blog.call("mail.jobsState")).toMatchObject([{ failed: 1 }]);
    expect((await blog.call("mail.failedJobs.list")).items).toMatchObject([
      { id: "before" },
    ]);
    await blog.backbone.reports.beat();
    expect([await read("failed_jobs"), await read("node_reports")]).toEqual([
      [ownDocument],
      [ownDocument],
    ]);
    expect(await db.collection("failed_jobs").indexExists("closedAt_1")).toBe(false);
  });

  it("an application's own `failedJobs` actions override the library's, and can still be exposed through a gateway", async () => {
    expect(await blog.call("sms.failedJobs.list")).toBe("own");
    expect(await blog.call("sms.failedJobs.retry")).toBe("again");
    const { actions } = blog.getLocalService("sms").schema;
    expect(actions["failedJobs.list"].visibility).toBeUndefined();
    expect(actions["failedJobs.discard"].visibility).toBe("public");
  });
});
