/** Tests that a report shows the books at a single moment, even while payments are being booked. */
import { expect, it } from "@jest/globals";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import {
  ALL_TIME,
  BALANCES,
  SLOT_COUNT,
} from "../../../services/billing/books/ledger/balances.ts";
import { POSTINGS } from "../../../services/billing/books/ledger/postings.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const day = billing.day();
const ROUNDS = 12;

/** Calls a billing action. Unlike `billing.as`, this does not wait until the service is idle. */
const callWithoutWaiting = (action: string, params = {}, actor = newActor("admin")) =>
  billing.broker.call(`billing.${action}`, params, { meta: { actor } });

/**
 * Repeats each of the `reads` while `write` runs `ROUNDS` times.
 * @returns the distinct results of each read, by its name
 */
async function readWhile(write, reads) {
  let isWriting = true;
  const writing = (async () => {
    for (let round = 1; round <= ROUNDS; round++) await write(round);
  })().finally(() => {
    isWriting = false;
  });
  const reading = Object.entries(reads).map(async ([name, read]) => {
    const answers = new Set();
    while (isWriting) answers.add(await read());
    return [name, [...answers]];
  });
  const [answers] = await Promise.all([Promise.all(reading), writing]);
  return Object.fromEntries(answers);
}

async function openHouse() {
  const house = await billing.openHouse();
  const { id, accountId } = await house.charge(100_000);
  const pay = (amount: number) =>
    house.asManager("billing.createReceipt", {
      id,
      way: "cash",
      day,
      amount,
      separate: true,
    });
  return { ...house, accountId, pay };
}

it("reads in a snapshot (find, findOne, aggregate, count) don't see postings written later, even when run in parallel", async () => {
  const { id: buildingId, pay } = await openHouse();
  const read = (db) => {
    const postings = db.collection(POSTINGS);
    return Promise.all([
      postings.find({ buildingId }).batchSize(1).toArray(),
      postings.findOne({ buildingId }, { sort: { _id: -1 } }),
      postings.aggregate([{ $match: { buildingId } }]).toArray(),
      postings.countDocuments({ buildingId }),
    ]);
  };
  const billingDb = billing.broker.backbone.database("billing");
  const [before, after] = await readSnapshot(billingDb, async (db) => {
    const first = await read(db);
    await pay(100);
    return [first, await read(db)];
  });
  expect(after).toEqual(before);
  expect([before[3], (await readSnapshot(billingDb, read))[3]]).toEqual([2, 4]);
});

it("reports never count a payment as a prepayment while it is still being booked", async () => {
  const { id, accountId, manager, pay } = await openHouse();
  const prepaid = await readWhile(pay, {
    debtors: async () =>
      (await callWithoutWaiting("listDebtors", { id }, manager)).totals[0].prepaid,
    account: async () =>
      (await callWithoutWaiting("getPayerAccount", { id: accountId }, manager))
        .balances[0].prepaid,
    accounts: async () =>
      (await callWithoutWaiting("listPayerAccounts", { id }, manager)).items[0]
        .balances[0].prepaid,
  });
  expect(prepaid).toEqual({ debtors: [0], account: [0], accounts: [0] });
});

it("reports stay balanced while payments are being booked", async () => {
  const { id, manager, pay } = await openHouse();
  // Without a snapshot, a long MongoDB read can see writes that commit while it runs. Many empty balances between an
  // entry's two accounts make the read long enough for that.
  const empty = {
    buildingId: id,
    account: "receivable",
    currency: "EUR",
    day: ALL_TIME,
    amount: 0,
  };
  await billing.db.collection(BALANCES).bulkWrite(
    Array.from({ length: SLOT_COUNT }, (_, slot) => ({
      updateOne: {
        filter: { _id: `${id}/receivable/EUR/${ALL_TIME}/${slot}` },
        update: { $setOnInsert: empty },
        upsert: true,
      },
    })),
  );
  await billing.db
    .collection(BALANCES)
    .insertMany(Array.from({ length: 10_000 }, () => ({ ...empty })));
  const seen = await readWhile(pay, {
    balanced: async () => (await callWithoutWaiting("trialBalance")).balanced,
    imbalances: async () => (await callWithoutWaiting("billingState")).imbalance.length,
    sum: async () =>
      (await callWithoutWaiting("buildingBalances", { id }, manager)).lines.reduce(
        (sum, { balance }) => sum + balance,
        0,
      ),
  });
  expect(seen).toEqual({ balanced: [true], imbalances: [0], sum: [0] });
});
