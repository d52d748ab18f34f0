/** What the steps of a generated program do. Whatever a step has seen goes into the program's log. */
import { AsyncLocalStorage } from "node:async_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { Context } from "moleculer";

export const tenants = new AsyncLocalStorage();

const rows = ({ tx }) => tx.collection("rows");
const totals = ({ tx }) => tx.collection("totals");
const addRow = (run) => (tx) =>
  tx.collection("rows").insertOne({ _id: run.newId(), owner: run.owner, n: 0 });

/** The snapshot begins before the read, so a simultaneous deposit causes a conflict. */
const deposit = (read) => async (run) => {
  await rows(run).findOne({ _id: "taken" });
  const { n } = await read(run);
  await totals(run).updateOne({ _id: "balance" }, { $set: { n: n + 1 } });
};

/** Of the three seats that all programs share. The lock is taken twice, which one function may. */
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
  /** After a wait that the library does not see. */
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
  /** The programs of its crowd run one after the other, so the earlier ones have ended. */
  useLate({ tx, input, ended, log, atEnd }) {
    const earlier = ended.filter(({ crowd }) => crowd === input.crowd);
    const isAccepted = (one) => {
      try {
        return one.tx.publish("thing.made", { owner: "late" }, { optional: true });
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
  nestStore: (run) =>
    run.service.broker.backbone.store(run.service.name, {}).inTransaction(addRow(run)),
  nestOtherService: (run) =>
    run.service.broker.getLocalService("other").transaction(null, addRow(run)),

  /** An action's or a job's document is older than its transaction. */
  async saveModel({ member, log }) {
    member.visits += 1;
    member.tags.push("seen");
    await member.save();
    log([member.password, member.visits, member.tags.length]);
  },
  /** The query begins only when its caller waits for it. */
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
  /** What others have written and a transaction sees is committed, so everybody sees it. */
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
  async changeBytes(run) {
    const code = ++run.input.bytes[0];
    await STEPS.duplicate(run).catch(() =>
      Promise.reject(Object.assign(new Error("Taken."), { code })),
    );
  },
  callWriter: ({ call, owner }) => call("other.write", { owner }),
  /** No rollback undoes this. */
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
  /** MongoDB refuses it. It needs no row, so deferred inserts go on waiting. */
  badUpdate: ({ tx, owner }) =>
    tx.collection("fences").updateOne({ _id: owner }, { $inc: { n: "one" } }),
  callAfterFailure: (run) => STEPS.badUpdate(run).catch(() => STEPS.callWriter(run)),
  /**
   * The first read sends deferred inserts, and the second those that stray code has made meanwhile. A service that takes the
   * session before that would never defer again, in any later round.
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
  /** Stray code gets the error of a failed transaction, and would end the process if it did not catch it. */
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
  /** A real one: somebody else changes a document between the snapshot and the write. */
  async conflict({ tx, outside, owner, isFirst }) {
    const fences = tx.collection("fences");
    await fences.findOne({ _id: owner });
    if (isFirst("conflict"))
      await outside.collection("fences").insertOne({ _id: owner, by: "another" });
    await fences.updateOne({ _id: owner }, { $set: { by: "it" } }, { upsert: true });
  },
  /** Nobody repeats an action. */
  failOnce({ isFirst, ctx }) {
    if (!ctx && isFirst("failure")) throw new Error("Not yet.");
  },
};
