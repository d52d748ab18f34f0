/** An installation that runs generated programs, and returns all data that they have stored. */
import { Mongoose } from "mongoose";
import { backbone, consumerMixin, jobsMixin, outboxMixin } from "#backbone";
import { DEADLINE_MS, waitFor } from "#harness/waits";
import { mongooseTransactions } from "../../../mixins/entries/mongoose.ts";
import { isolateProcess } from "../../../mixins/extras/testing/isolate.ts";
import { JOBS } from "../../../mixins/outbox/job-row.ts";
import { libraryGround } from "../../integration/library/ground.ts";
import { findTenant } from "./expected.ts";
import { STEPS, tenants } from "./steps.ts";

const SERVICES = ["shop", "queue", "other"];
const DATA_COLLECTIONS = [
  "rows",
  "totals",
  "turns",
  "fences",
  "logs",
  "members",
  "seats",
];
const LIBRARY_COLLECTIONS = ["outbox", "inbox", "dead_letters", "backbone.failed_jobs"];
const describeFailure = (error) => `failed: ${error.code}`;
/** A round has up to a hundred programs that conflict with each other, and three stages run it at once. */
const deadlineMs = 4 * DEADLINE_MS;
const preload = { rows: "taken", totals: ["balance", "count"] };

/** @param mode "plain" or "optimised" on RabbitMQ, or "isolated" on the queues in memory that `isolate` has */
export async function openStage(defer, mode) {
  const plain = mode === "plain";
  const ground = await libraryGround(defer);
  const getDatabase = (service) => ground.client.db(ground.options.database(service));
  const mongoose = new Mongoose();
  await mongoose.connect(ground.options.mongoUrl, {
    dbName: getDatabase("shop").databaseName,
  });
  defer(() => mongoose.disconnect());
  const schema = new mongoose.Schema({
    _id: String,
    password: String,
    visits: { type: Number, default: 0 },
    tags: [String],
  });
  schema.pre("save", function () {
    if (this.isModified("password")) this.password = `hash(${this.password})`;
  });
  schema.post("updateOne", function () {
    const payload = { owner: this.getFilter()._id };
    return shop.transaction(null, async (tx) =>
      tx.publish("stock.taken", payload, { optional: true }),
    );
  });
  const Member = mongoose.model("Member", schema);
  const happened = new Set();
  const ended = [];

  /** Returns the transaction function that runs a program's steps. */
  function prepare(service, { input, meta, ctx = null, call }) {
    const { owner } = input;
    const member = new Member({ _id: owner, password: "secret" });
    const isFirst = (what) =>
      !happened.has(`${owner} ${what}`) && Boolean(happened.add(`${owner} ${what}`));
    const stepContext = {
      service,
      input,
      meta,
      ctx,
      call,
      owner,
      Member,
      member,
      isFirst,
    };
    // An iterator simulates a streamed import: a second run gets only the steps that the first run has not consumed.
    const steps = input.isIterator ? input.steps.values() : input.steps;
    return async (tx) => {
      const [seen, last] = [[], []];
      let ids = 0;
      const run = {
        ...stepContext,
        // The library gives each run of a handler or a job its own data, but an action must not change its parameters.
        input: ctx ? structuredClone(input) : input,
        tx,
        ended,
        outside: getDatabase(service.name),
        newId: () => `${owner}/${ids++}`,
        log: (value) => seen.push(value),
        atEnd: (step) => last.push(step),
      };
      for (const name of steps) await STEPS[name](run);
      tx.collection("logs").later.insertOne({ _id: owner, seen });
      for (const step of last) await step();
      return seen;
    };
  }

  function handle({ payload, meta }, tx, { call }) {
    return prepare(this, { input: payload, meta, call })(tx);
  }
  const buildService = (name, consumes) => ({
    name,
    mixins: [
      consumerMixin(),
      jobsMixin({
        kinds: [
          {
            kind: "play",
            run: async ({ data }, { call }) =>
              prepare(broker.getLocalService(name), { input: data, call }),
            retryAfter: (failures) => (failures < 2 ? 0 : null),
          },
        ],
      }),
    ],
    actions: {
      play(ctx) {
        const call = (...args) => ctx.call(...args);
        const work = prepare(this, { input: ctx.params, ctx, call });
        return this.transaction(ctx, work, ctx.meta.options);
      },
      /** Runs the programs in the call's input with two parallel workers. */
      async playAll(ctx) {
        const call = (...args) => ctx.call(...args);
        const answers = [];
        const inputs = ctx.params.inputs.values();
        const work = async () => {
          for (const input of inputs) {
            const running = this.transaction(ctx, prepare(this, { input, ctx, call }));
            answers.push([input.owner, await running.catch(describeFailure)]);
          }
        };
        await Promise.all([work(), work()]);
        return answers.sort();
      },
      /** Runs the function in the call's parameters, in the transaction that the call has joined. */
      nest(ctx) {
        return this.transaction(ctx, ctx.params.work);
      },
      balance: () =>
        getDatabase(name)
          .collection("totals")
          .findOne({ _id: "balance" }, { readConcern: "local" }),
    },
    consumes,
  });
  const other = {
    name: "other",
    mixins: [outboxMixin()],
    actions: {
      write: {
        repeatable: true,
        handler(ctx) {
          return this.transaction(ctx, (tx) =>
            tx
              .collection("totals")
              .updateOne({ _id: ctx.params.owner }, { $inc: { n: 1 } }, { upsert: true }),
          ).then(() => {});
        },
      },
    },
  };
  for (const db of SERVICES.map(getDatabase)) {
    for (const name of DATA_COLLECTIONS) await db.createCollection(name);
    await db.createCollection("rows_view", { viewOn: "rows", pipeline: [] });
  }
  const options = {
    ...ground.options,
    plain,
    ordered: ["queue"],
    retryDelaysSeconds: [],
    relayOptions: { unrouted: "drop" },
  };
  const services = [
    buildService("shop", {
      "handler.wanted": handle,
      "pure.wanted": { handle, pure: true },
    }),
    buildService("queue", { "ordered.wanted": handle }),
    other,
  ];
  const middlewares = [mongooseTransactions(mongoose)];
  const app =
    mode === "isolated" &&
    (await isolateProcess(ground.prefix, services, {
      ...options,
      strict: false,
      broker: { middlewares },
    }));
  if (app) defer(() => app.broker.stop());
  const broker =
    app.broker ??
    (await ground.start(
      services,
      {},
      { middlewares: [backbone(options), ...middlewares] },
    ));
  const shop = broker.getLocalService("shop");
  let transactions = 0;
  const { client } = broker.backbone;
  const startSession = client.startSession.bind(client);
  client.startSession = (sessionOptions) => {
    // Counts only the library's sessions. The driver passes options when it starts its own.
    if (!sessionOptions) transactions++;
    return startSession(sessionOptions);
  };

  async function reset() {
    happened.clear();
    ended.length = 0;
    for (const db of SERVICES.map(getDatabase)) {
      await Promise.all(
        [...DATA_COLLECTIONS, ...LIBRARY_COLLECTIONS].map((name) =>
          db.collection(name).deleteMany(),
        ),
      );
      await db.collection("rows").insertOne({ _id: "taken" });
      await db
        .collection("totals")
        .insertMany(["count", "balance"].map((_id) => ({ _id, n: 0 })));
    }
    transactions = 0;
  }

  /**
   * Starts programs by calling an action. Programs of the kind `siblings` share one call.
   * @returns a response for each program
   */
  const call = (programs) =>
    tenants.run(findTenant(programs[0]), async () => {
      const [{ way }] = programs;
      const inputs = programs.map(({ input }) => structuredClone(input));
      if (way === "siblings") return broker.call("shop.playAll", { inputs });
      const options = way === "group" ? { group: "all", preload } : undefined;
      return [
        await broker
          .call("shop.play", inputs[0], { meta: { options } })
          .catch(describeFailure),
      ];
    });

  const send = (programs) =>
    shop.transaction(null, async (tx) => {
      for (const { way, input } of programs)
        if (way === "job") tx.schedule({ kind: "play", key: input.owner, data: input });
        else
          tx.publish(`${way}.wanted`, input, {
            aggregateVersion: 1,
            ...((way === "ordered" || input.steps.includes("useLate")) && {
              aggregateId: input.crowd,
            }),
          });
    });

  async function readAll(service) {
    const read = (name) => ground.all(service, name);
    // Ignores the documents that the `conflict` step has injected, because a run that fails may or may not have reached
    // that step.
    const data = (await Promise.all(DATA_COLLECTIONS.map(read))).map((docs) =>
      docs
        .filter(({ by }) => by !== "another")
        .map((doc) => (doc.key ? { key: doc.key } : doc)),
    );
    const sorted = (docs) => docs.map((doc) => JSON.stringify(doc, sortFields)).sort();
    const events = (await read("outbox")).map(({ body }) => JSON.parse(body));
    return {
      ...Object.fromEntries(
        DATA_COLLECTIONS.map((name, index) => [name, sorted(data[index])]),
      ),
      events: sorted(
        events.map(({ eventType, payload, timestamp }) => [
          eventType,
          payload,
          Math.abs(Date.parse(timestamp) - broker.backbone.clock()) < 3_600_000,
        ]),
      ),
      deadLetters: sorted(
        (await read("dead_letters")).map(({ body, code }) => [
          JSON.parse(body).payload,
          code,
        ]),
      ),
      failedJobs: sorted(
        (await read("backbone.failed_jobs")).map(({ data, error }) => [data, error.code]),
      ),
    };
  }

  const count = async (name) =>
    (await ground.all("shop", name)).length + (await ground.all("queue", name)).length;

  /**
   * Runs the programs and returns their results. In plain mode, which is the reference, the calls run one after the
   * other.
   */
  return async function play(programs) {
    await reset();
    const { called = [], sent = [] } = Object.groupBy(programs, (program) =>
      findTenant(program) ? "called" : "sent",
    );
    const calls = [...Map.groupBy(called, findTenant).values()];
    const sending = sent.length > 0 && tenants.run("sender", () => send(sent));
    const answers = plain
      ? await Array.fromAsync(calls, call)
      : await Promise.all(calls.map(call));
    await sending;
    const events = sent.filter(({ way }) => way !== "job").length;
    // On a busy machine, conflicts on a counter can outlast the transaction's deadline. The event is then retried after
    // 10 s and the job by a timer. `settled` doesn't wait for those, so the test counts what has finished.
    await waitFor(
      async () => {
        if (app) await app.advance(1_000, { deadlineMs });
        return (
          (await count("inbox")) + (await count("dead_letters")) === events &&
          (await count(JOBS)) === 0
        );
      },
      { message: "the end of all events and jobs", deadlineMs },
    );
    await ground.settled();
    const [shop, queue, other] = await Promise.all(SERVICES.map(readAll));
    return { transactions, result: { answers: answers.flat(), shop, queue, other } };
  };
}

const sortFields = (_, value) =>
  value?.constructor === Object
    ? Object.fromEntries(Object.entries(value).sort())
    : value;
