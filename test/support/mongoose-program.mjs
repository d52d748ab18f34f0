/**
 * Tests the library in an application that uses Mongoose. The test of the packed library runs this file with each
 * Mongoose version. It uses node:test, because Jest is not installed there.
 */
import assert from "node:assert/strict";
import { after, beforeEach, test } from "node:test";
import { backbone, consumerMixin, jobsMixin, outboxMixin } from "@residents/backbone";
import {
  MongooseOutboxAdapter,
  mongooseTransactions,
} from "@residents/backbone/mongoose";
import { settled } from "@residents/backbone/testing";
import { ServiceBroker } from "moleculer";
import DbService from "moleculer-db";
import mongoose from "mongoose";

const { MONGO_URL: mongoUrl, AMQP_URL: amqpUrl, OTHER_MONGO_URL } = process.env;
const { Schema, Types } = mongoose;
const Post = mongoose.model(
  "Post",
  new Schema({
    title: { type: String, required: true, unique: true },
    votes: { type: Number, default: 0 },
    tags: [String],
    price: Schema.Types.Decimal128,
    image: Buffer,
    labels: { type: Map, of: String },
    lines: [{ count: Number }],
    parent: { type: Schema.Types.ObjectId, ref: "Post" },
    secret: { type: String, select: false },
  }),
);
const dbName = "app_orders";
const database = () => dbName;
const broker = new ServiceBroker({
  logLevel: "error",
  middlewares: [
    backbone({ mongoUrl, amqpUrl, database }),
    mongooseTransactions(mongoose),
  ],
});
const failedOnce = new Set();
async function createAndFailOnce(title) {
  await Post.create({ title: `${title} ${failedOnce.has(title) ? "kept" : "undone"}` });
  if (failedOnce.has(title)) return;
  failedOnce.add(title);
  throw new Error("Once more.");
}
const blog = broker.createService({
  name: "blog",
  mixins: [
    consumerMixin(),
    jobsMixin({
      kinds: [
        {
          kind: "write",
          run: async () => () => createAndFailOnce("job"),
          retryAfter: () => 0,
        },
      ],
    }),
  ],
  actions: {
    write: ({ params }) => Post.create(params),
    touch: { repeatable: true, handler: ({ params }) => Post.create(params) },
  },
  consumes: { "draft.sent": () => createAndFailOnce("handler") },
});
const posts = broker.createService({
  name: "posts",
  mixins: [DbService, outboxMixin({ entity: "post" })],
  adapter: new MongooseOutboxAdapter(mongoUrl, { dbName }),
  model: Post,
  settings: { fields: ["_id", "title", "votes"] },
});
await broker.start();
await Post.init();
after(() => broker.stop());
beforeEach(() => Post.deleteMany().exec());

const transact = (work, options) => blog.transaction(null, work, options);
const assertTitles = async (...titles) =>
  assert.deepEqual((await Post.distinct("title")).sort(), titles);
const listEvents = async (eventType) =>
  (await mongoose.connection.db.collection("outbox").find({ eventType }).toArray()).map(
    ({ body }) => JSON.parse(body).payload,
  );
const runAdminCommand = (command) => broker.backbone.client.db("admin").command(command);

test("in a transaction, a write through connection.db is rejected, while connection.collection joins and GridFS stays outside", async () => {
  const { connection, mongo } = mongoose;
  const writePast = (_id) => connection.db.collection("notes").insertOne({ _id });
  await writePast("before");
  await assert.rejects(
    transact(async () => {
      await connection.collection("notes").insertOne({ _id: "joined" });
      const upload = new mongo.GridFSBucket(connection.db).openUploadStream("a.txt");
      await new Promise((resolve, reject) =>
        upload.on("error", reject).end("text", resolve),
      );
      await writePast("past");
    }),
    /"notes".*can't join the transaction.*Remedy/,
  );
  const afterwards = {};
  await transact(async (tx) =>
    tx.afterCommit(() => Object.assign(afterwards, { write: writePast("after") })),
  );
  await afterwards.write;
  assert.deepEqual(await connection.collection("notes").distinct("_id"), [
    "after",
    "before",
  ]);
  assert.equal(await connection.collection("fs.files").countDocuments(), 1);
});

test("every Mongoose write method commits or rolls back together with the transaction's event", async () => {
  const write = async (tx) => {
    await Promise.all([
      Post.create({ title: "a" }),
      new Post({ title: "b" }).save({ session: tx.session }),
      Post.insertMany([{ title: "c" }]),
      Post.bulkWrite([{ insertOne: { document: { title: "d" } } }]),
      Post.updateOne({ title: "e" }, { votes: 1 }, { upsert: true }),
      Post.bulkSave([new Post({ title: "f" })]),
    ]);
    await (await Post.findOne({ title: "a" })).deleteOne();
    tx.publish("all.written", {});
  };
  await assert.rejects(
    transact((tx) => write(tx).then(() => assert.fail("Undo."))),
    /Undo/,
  );
  await assertTitles();
  await transact(write);
  await assertTitles("b", "c", "d", "e", "f");
  assert.equal((await listEvents("all.written")).length, 1);
});

test("the adapter rejects removeMany without a filter", () =>
  assert.rejects(posts.adapter.removeMany(undefined), /undefined as its filter/));

test("an import from an iterator keeps its rows if the adapter writes after an insert through tx", async () => {
  const titles = ["a", "b"].values();
  await transact(async (tx) => {
    for (const title of titles) {
      await tx.collection("imported").insertOne({ title });
      await posts.adapter.removeMany({ title });
    }
  });
  const imported = mongoose.connection.collection("imported");
  assert.deepEqual(await imported.distinct("title"), ["a", "b"]);
});

test("an import from an iterator with retry: false fails at a duplicate key, whether a model or tx inserts it", async () => {
  await Post.create({ title: "taken" });
  const byModel = (_, title) => Post.create({ title });
  const byTx = (tx, title) => tx.collection("posts").insertOne({ title });
  for (const [first, last] of [
    [byModel, byModel],
    [byModel, byTx],
    [byTx, byModel],
  ]) {
    const steps = [(tx) => first(tx, "a"), (tx) => last(tx, "taken")].values();
    const importing = transact(
      async (tx) => {
        for (const step of steps) await step(tx);
      },
      { retry: false },
    );
    await assert.rejects(importing, { code: 11000 });
    await assertTitles("taken");
  }
});

test("reads see the transaction's writes, and return Mongoose's own types", async () => {
  const [post, seen] = await transact(async (tx) => {
    await tx.collection("posts").insertOne({ title: "a" });
    const parent = await Post.findOne().orFail();
    const post = await Post.create({
      title: "b",
      parent,
      price: "1.10",
      image: Buffer.from("x"),
      labels: { k: "v" },
      lines: [{ count: 1 }],
    });
    assert.equal((await Post.findById(post.id).populate("parent")).parent.title, "a");
    const ids = [
      ...(await Post.distinct("_id")),
      ...(await Post.aggregate([{ $match: { parent: parent._id } }])).map(
        ({ _id }) => _id,
      ),
    ];
    for await (const { _id } of Post.find().lean().cursor({ batchSize: 1 }))
      ids.push(_id);
    assert.equal(ids.filter((id) => id instanceof Types.ObjectId).length, 5);
    return [post, await Post.findById(post._id).lean()];
  });
  assert.deepEqual(seen, await Post.findById(post._id).lean());
  assert.deepEqual(
    [`${seen.price}`, `${seen.image}`, seen.labels],
    ["1.10", "x", { k: "v" }],
  );
  await post.set({ title: "c" }).save();
  await assertTitles("a", "c");
});

test("a transaction is retried after a write conflict", async () => {
  await Post.create({ title: "a" });
  const vote = async () => {
    const post = await Post.findOne();
    post.votes += 1;
    await post.save();
  };
  await Promise.all(Array.from({ length: 5 }, () => transact(vote)));
  assert.equal((await Post.findOne()).votes, 5);
});

test("a retried transaction saves documents again that were modified before it began", async () => {
  const old = await Post.create({ title: "a", tags: ["x"], lines: [{ count: 1 }] });
  old.tags.push("y");
  old.lines[0].count = 2;
  old.$inc("votes", 1);
  await Post.updateOne({}, { $push: { tags: "other" }, votes: 10 });
  const fresh = new Post({ title: "b" });
  let runs = 0;
  await transact(async ({ session }) => {
    await Promise.all([old.save(), fresh.save()]);
    // Kills the session to force a retry. A fail point would leave the transaction open, and the next attempt could
    // conflict with it.
    if (++runs === 1) await runAdminCommand({ killSessions: [session.id] });
  });
  const { tags, lines, votes } = await Post.findById(old.id).lean();
  assert.deepEqual([runs, tags, lines[0].count, votes], [2, ["x", "other", "y"], 2, 11]);
  await assertTitles("a", "b");
});

test("a retried transaction deletes a previously loaded document again, which then counts as deleted", async () => {
  const [post, plain] = await Post.create([{ title: "a" }, { title: "b" }]);
  await plain.deleteOne();
  let runs = 0;
  await transact(async ({ session }) => {
    await post.deleteOne();
    if (++runs === 1) await runAdminCommand({ killSessions: [session.id] });
  });
  assert.deepEqual([runs, post.$isDeleted()], [2, plain.$isDeleted()]);
  await assertTitles();
});

test("a commit whose response is lost does not run the callback again", async () => {
  await runAdminCommand({
    configureFailPoint: "failCommand",
    mode: { times: 1 },
    data: {
      appName: broker.nodeID,
      failCommands: ["commitTransaction"],
      closeConnection: true,
    },
  });
  let runs = 0;
  await transact(() => Post.create({ title: `run ${++runs}` }));
  await assertTitles("run 1");
});

test("a caught duplicate key error fails the transaction, but a caught validation error does not", async () => {
  const createBoth = (second) =>
    transact(async () => {
      await Post.create({ title: "a" });
      await Post.create(second).catch(() => {});
    });
  await assert.rejects(createBoth({ title: "a" }), /even if the error is caught/);
  await createBoth({});
  await assertTitles("a");
});

test("writes that the callback has not awaited are rejected and not stored", async () => {
  const ended = { name: "TransactionEndedError" };
  await assert.rejects(
    transact(async () => void Post.create({ title: "a" })),
    ended,
  );
  await assert.rejects(
    transact(async () => void Post.create({})),
    { name: "ValidationError" },
  );
  await assert.rejects(
    transact(async () =>
      ["b", "c"].forEach(async (title) => {
        await Post.create({ title });
        await Post.updateOne({ title }, { votes: 1 });
      }),
    ),
    ended,
  );
  let late;
  const done = transact(async () => {
    await Post.countDocuments();
    late = done.then(() => Post.create({ title: "d" }));
  });
  await done;
  await assert.rejects(late, ended);
  await assertTitles();
});

test("an action called inside a transaction may write only if it is repeatable, and then commits independently", async () => {
  await assert.rejects(
    transact(() => broker.call("blog.write", { title: "b" })),
    { code: "ACTION_NOT_REPEATABLE" },
  );
  await assert.rejects(
    transact(() =>
      broker.call("blog.touch", { title: "a" }).then(() => assert.fail("Undo.")),
    ),
    /Undo/,
  );
  await assertTitles("a");
});

test("model writes join the transactions of event handlers and jobs", async () => {
  await transact(async (tx) => {
    tx.publish("draft.sent", {});
    await tx.schedule({ kind: "write", key: "1", data: {} });
  });
  while ((await Post.countDocuments()) < 2) await settled(broker);
  await assertTitles("handler kept", "job kept");
});

test("a model connected to another MongoDB server is rejected inside a transaction", async (t) => {
  const other = await mongoose
    .createConnection(OTHER_MONGO_URL, { autoCreate: false })
    .asPromise();
  t.after(() => other.close());
  const Note = other.model("Note", new Schema({}, { autoCreate: false }));
  await assert.rejects(
    transact(() => Note.findOne()),
    /another MongoDB.*Remedy/,
  );
});

test("moleculer-db's actions change entities and write the matching outbox events", async () => {
  const { _id } = await broker.call("posts.create", { title: "C++", secret: "s" });
  await assert.rejects(
    broker.call("posts.insert", { entities: [{ title: "x" }, {}] }),
    /required/,
  );
  await broker.call("posts.insert", { entities: [{ title: "CC", tags: ["x", "y"] }] });
  await broker.call("posts.update", { id: _id, votes: 1 });
  await Promise.all(
    Array.from({ length: 60 }, () =>
      posts.adapter.updateById(_id, { $inc: { votes: 1 } }),
    ),
  );
  assert.equal(await posts.adapter.updateMany({}, { secret: "s" }), 1);
  assert.equal(await posts.adapter.updateMany({ tags: "y" }, { "tags.$": "z" }), 1);
  const last = { _id, title: "C++", votes: 61 };
  assert.deepEqual(
    (await broker.call("posts.list", { search: "c+", searchFields: "title" })).rows,
    [last],
  );
  assert.deepEqual(await broker.call("posts.find", { sort: "-title", offset: 1 }), [
    last,
  ]);
  assert.deepEqual(await broker.call("posts.get", { id: [_id] }), [last]);
  await broker.call("posts.remove", { id: _id });
  await assert.rejects(broker.call("posts.remove", { id: _id }), { code: 404 });
  assert.deepEqual(await listEvents("post.removed"), [last]);
  assert.equal((await listEvents("post.created")).length, 2);
  assert.equal((await listEvents("post.updated")).length, 63);
  assert.equal(await posts.adapter.clear(), 1);
});

test("concurrent transactions commit or roll back only their own entities", async () => {
  const create = (title, at) =>
    posts.transaction(null, async () => {
      await posts._create(null, { title });
      assert.equal(await posts._count(null, { query: { title } }), 1);
      if (at % 2) throw new Error("Undo.");
    });
  await Promise.allSettled([..."abcdef"].map(create));
  await assertTitles("a", "c", "e");
});

test("a node without the mongooseTransactions middleware starts only if its models are separate on purpose", async (t) => {
  const create = (options) =>
    new ServiceBroker({
      logger: false,
      middlewares: [backbone({ amqpUrl: false, database, ...options })],
    });
  await assert.rejects(create({ mongoUrl }).start(), /Remedy: add mongooseTransactions/);
  const separate = create({ mongoUrl, separateMongoose: true });
  t.after(() => separate.stop());
  await separate.start();
  if (mongoose.version.startsWith("8."))
    await assert.rejects(
      create({ mongoClient: mongoose.connection.getClient() }).start(),
      /Remedy: give mongoUrl/,
    );
});
