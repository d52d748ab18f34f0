/** The steps of a generated program. Each step writes what it has observed into the program's log. */
import { AsyncLocalStorage } from "node:async_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { Context } from "moleculer";

export const tenants = new AsyncLocalStorage();

const rows = ({ tx }) => tx.collection("rows");
const totals = ({ tx }) => tx.collection("totals");
const addRow = (run) => (tx) =>
  tx.collection("rows").insertOne({ _id: run.newId(), owner: run.owner, n: 0 });

/**
 * Builds a step that adds 1 to the balance that `read` returns. It starts the transaction's snapshot before that read,
 * so that a concurrent deposit causes a conflict.
 */
const deposit = (read) => async (run) => {
  await rows(run).findOne({ _id: "taken" });
  const { n } = await read(run);
  await totals(run).updateOne({ _id: "balance" }, { $set: { n: n + 1 } });
};

/**
 * Takes one of the three seats that all programs share, if one is free. It locks the key twice, which is allowed within
 * one function.
 */
async function takeSeat(tx, key = "seats") {
  const seats = tx.collection("seats");
  await Promise.all([tx.lock(key), tx.lock(key)]);
  const n = await seats.countDocuments({ key });
  if (n < 3) await seats.insertOne({ _id: crypto.randomUUID(), key });
}

export const STEPS = {
  insert: (run) => addRow(run)(run.tx),
  insertLater: (run) =>
    rows(run).later.insertOne({ _id: run.newId(), owner: run.owner, n: 0 }),
  update: (run) => rows(run).updateMany({ owner: run.owner }, { $inc: { n: 1 } }),
  remove: (run) => rows(run).deleteOne({ _id: `${run.owner}/0` }),
  read: async (run) => run.log(await rows(run).countDocuments({ owner: run.owner })),
  async readById({ tx, owner, log }) {
    const found = [0, 1].map((n) =>
      tx.collection("rows").findOne({ _id: `${owner}/${n}` }),
    );
    log((await Promise.all(found)).map((row) => row?.n ?? null));
  },
  readView: async ({ tx, owner, log }) =>
    log(await tx.collection("rows_view").countDocuments({ owner })),

  changeInput({ input, meta, log }) {
    input.amount *= 100;
    if (meta) meta.aggregateVersion++;
    log({ amount: input.amount });
    log([input.amount, input.lines.shift() ?? null, meta?.aggregateVersion ?? null]);
  },
  /** Changes the input after a timer. */
  changeInputLater: (run) => sleep(1).then(() => STEPS.changeInput(run)),
  changeInputBesideCall: (run) =>
    Promise.all([
      rows(run).findOne({ _id: "taken" }),
      run.call(`${run.service.name}.balance`, {}).then(() => STEPS.changeInput(run)),
    ]),
  changeContext({ ctx, log }) {
    for (const part of ctx ? [ctx.meta, ctx.locals] : []) {
      part.runs = (part.runs ?? 0) + 1;
      log(part.runs);
    }
  },
  changeTime({ tx, log }) {
    const year = new Date().getUTCFullYear();
    tx.now.setUTCFullYear(tx.now.getUTCFullYear() + 10);
    log(Math.round((tx.now.getUTCFullYear() - year) / 10));
  },
  readTenant: ({ log }) => log({ tenant: tenants.getStore() ?? null }),
  /**
   * Tries to publish through the `tx` of the crowd's earlier programs, and logs how many accept it. Those programs have
   * ended, because this crowd runs sequentially.
   */
  useLate({ tx, input, ended, log, atEnd }) {
    const earlier = ended.filter(({ crowd }) => crowd === input.crowd);
    const isAccepted = (endedProgram) => {
      try {
        return endedProgram.tx.publish(
          "thing.made",
          { owner: "late" },
          { optional: true },
        );
      } catch {
        return false;
      }
    };
    log({ accepted: earlier.filter(isAccepted).length });
    atEnd(() => ended.push({ crowd: input.crowd, tx }));
  },
  publish: ({ tx, owner, input }) =>
    tx.publish("thing.made", { owner, amount: input.amount }, { optional: true }),
  schedule: ({ tx, owner, newId }) =>
    tx.schedule({
      kind: "play",
      key: newId(),
      data: {
        owner: `${newId()} job`,
        amount: 7,
        lines: [owner],
        steps: ["changeInput"],
      },
    }),

  nest: (run) => run.service.transaction(run.ctx, addRow(run)),
  nestOwnContext: (run) =>
    run.service.transaction(Context.create(run.service.broker), addRow(run)),
  nestAction: (run) => run.service.actions.nest({ work: addRow(run) }),
  nestStore: (run) =>
    run.service.broker.backbone.store(run.service.name, {}).inTransaction(addRow(run)),
  nestOtherService: (run) =>
    run.service.broker.getLocalService("other").transaction(null, addRow(run)),

  /** Saves a Mongoose document. In an action or a job, the document was created before the transaction began. */
  async saveModel({ member, log }) {
    member.visits += 1;
    member.tags.push("seen");
    await member.save();
    log([member.password, member.visits, member.tags.length]);
  },
  /** Returns a Mongoose query, which starts only when the caller awaits it. */
  updateModel: ({ Member, owner }) =>
    Member.updateOne(
      { _id: `${owner} stock` },
      { $inc: { visits: 1 } },
      { upsert: true },
    ),

  count: (run) => totals(run).updateOne({ _id: "count" }, { $inc: { n: 1 } }),
  countLater: (run) => totals(run).later.updateOne({ _id: "count" }, { $inc: { n: 1 } }),
  takeSeat: ({ tx }) => takeSeat(tx),
  takeSeatsInside: ({ service, ctx }) =>
    Promise.all([1, 2].map(() => service.transaction(ctx, takeSeat))),
  lockInBranches: ({ tx, owner }) => Promise.all([1, 2].map(() => takeSeat(tx, owner))),
  deposit: deposit((run) => totals(run).findOne({ _id: "balance" })),
  depositByAction: deposit(({ call, service }) => call(`${service.name}.balance`, {})),
  depositByDatabase: deposit(({ tx }) =>
    tx.db.collection("totals").findOne({ _id: "balance" }, { readConcern: "local" }),
  ),
  depositByClient: deposit(({ outside }) =>
    outside.collection("totals").findOne({ _id: "balance" }, { readConcern: "local" }),
  ),
  /**
   * Checks that the transaction sees no uncommitted rows of other programs: a read outside it must find at least as
   * many.
   */
  async compare(run) {
    const others = { owner: { $ne: run.owner }, isCompared: true };
    const inside = await rows(run).countDocuments(others);
    const outside = await run.outside
      .collection("rows")
      .countDocuments(others, { readConcern: "local" });
    run.log(outside >= inside);
    await rows(run).insertOne({ _id: run.newId(), owner: run.owner, isCompared: true });
  },
  async countEarlier({ tx, outside, input: { crowd }, owner, newId, log }) {
    log(await outside.collection("turns").countDocuments({ crowd }));
    await tx.collection("turns").insertOne({ _id: newId(), crowd, owner });
  },
  async addMissing({ tx, input: { crowd }, newId }) {
    if (!(await tx.db.collection("turns").findOne({ crowd })))
      await tx.collection("turns").insertOne({ _id: newId(), crowd });
  },
  callWriter: ({ call, owner }) => call("other.write", { owner }),
  /** Counts the function's runs outside the transaction, so that no rollback undoes the count. */
  countRuns: ({ outside, owner }) =>
    outside
      .collection("totals")
      .updateOne({ _id: owner }, { $inc: { n: 1 } }, { upsert: true }),

  duplicate: (run) => rows(run).insertOne({ _id: "taken" }),
  duplicateCaught: (run) => STEPS.duplicate(run).catch(() => {}),
  throw() {
    throw Object.assign(new Error("Broken."), { code: "BROKEN" });
  },
  throwInside: (run) =>
    run.service.transaction(run.ctx, (tx) => addRow(run)(tx).then(STEPS.throw)),
  /** An update that MongoDB rejects. It uses another collection than `rows`, so it doesn't flush the deferred inserts. */
  badUpdate: ({ tx, owner }) =>
    tx.collection("fences").updateOne({ _id: owner }, { $inc: { n: "one" } }),
  callAfterFailure: (run) => STEPS.badUpdate(run).catch(() => STEPS.callWriter(run)),
  /**
   * Aborts the transaction through its session. Two reads first flush the deferred inserts, including those that
   * unawaited code adds meanwhile. Using the session before that would stop the service from deferring inserts in all
   * later rounds.
   */
  abort: ({ tx, owner, atEnd }) =>
    atEnd(async () => {
      for (let reads = 0; reads < 2; reads++)
        await tx
          .collection("rows")
          .aggregate([{ $limit: 1 }])
          .toArray();
      tx.publish("thing.made", { owner }, { optional: true });
      await tx.session.abortTransaction();
    }),
  /**
   * Starts unawaited branches. They catch their errors, because an unhandled rejection from the failed transaction
   * would end the process.
   */
  forEach(run) {
    const stray = async () => {
      await rows(run).findOne({ _id: "taken" });
      await addRow(run)(run.tx);
    };
    run.atEnd(() => [1, 2].forEach(() => void stray().catch(() => {})));
  },
  strayRead({ tx, owner, atEnd }) {
    const stray = async () => await tx.collection("fences").findOne({ _id: owner });
    atEnd(() => void stray().catch(() => {}));
  },
  /**
   * Causes a real write conflict in the first run, by writing a document from outside between the snapshot and the
   * update.
   */
  async conflict({ tx, outside, owner, isFirst }) {
    const fences = tx.collection("fences");
    await fences.findOne({ _id: owner });
    if (isFirst("conflict"))
      await outside.collection("fences").insertOne({ _id: owner, by: "another" });
    await fences.updateOne({ _id: owner }, { $set: { by: "it" } }, { upsert: true });
  },
  /** Fails the first attempt of a handler or job. It does nothing in an action, because actions are not retried. */
  failOnce({ isFirst, ctx }) {
    if (!ctx && isFirst("failure")) throw new Error("Not yet.");
  },
};
