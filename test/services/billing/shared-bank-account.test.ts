/** Tests two buildings that share one bank account, and the import of a day's statement files in any order. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { ANN, BOB, balance, entry, message, REVERSED } from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const call = billing.as(newActor("admin"));
const reason = "The wrong file.";
const sum = (amounts) => amounts.reduce((total, amount) => total + amount, 0);

async function openHouse(sharedIban?) {
  const house = await billing.openHouse();
  const { id } = house;
  const iban = sharedIban ?? house.iban;
  if (sharedIban) await call("billing.updateBillingSettings", { id, iban });
  const files = new Map();
  const list = async () =>
    (await call("billing.listTransfers", { id, limit: 100 })).items.reverse();
  return {
    ...house,
    iban,
    list,
    statuses: async () => (await list()).map(({ status }) => status),
    /** Imports a file, and then imports again every earlier file whose statement is marked `uploadAgain`. */
    async send(...elements) {
      const file = message(53, elements).replace(IBAN, iban);
      const statement = await house.upload(file);
      files.set(statement.id, file);
      for (const earlier of (await call("billing.listStatements", { id })).items)
        if (earlier.uploadAgain) await house.upload(files.get(earlier.id));
      return statement;
    },
  };
}

/** Opens two buildings on one bank account. Stan has an invoice with the same number in each, and pays from one IBAN. */
async function openSharedAccount(oakFee = 300, isKnownInOak = true) {
  const elm = await openHouse();
  const oak = await openHouse(elm.iban);
  const stan = [
    await elm.charge(25_000, "Stan Order"),
    await oak.charge(oakFee * 100, "Stan Order"),
  ];
  for (const { accountId: id } of stan.slice(0, isKnownInOak ? 2 : 1))
    await call("billing.updatePayerAccount", { id, ibans: [ANN] });
  return { elm, oak, stan };
}
const stansEntry = (amount, text, more = {}) =>
  entry(amount, { name: "Stan Order", iban: ANN, text, ...more });
const loadOpenAmounts = (invoices) =>
  Promise.all(
    invoices.map(async ({ id }) => (await call("billing.getInvoice", { id })).rest),
  );

describe("a bank account that two buildings share", () => {
  it("a transfer is matched in the building whose invoice it fits, and is ignored in the other building", async () => {
    const { elm, oak, stan } = await openSharedAccount();
    expect(stan[0].number).toBe(stan[1].number);
    const file = [stansEntry(250, "Fee"), stansEntry(300, stan[1].number)];
    await elm.send(...file);
    expect(await elm.list()).toMatchObject([
      { status: "matched" },
      { status: "open", held: "elsewhere" },
    ]);
    await oak.send(...file);
    expect([await elm.statuses(), await oak.statuses()]).toEqual([
      ["matched", "ignored"],
      ["ignored", "matched"],
    ]);
    expect(await loadOpenAmounts(stan)).toEqual([0, 0]);
  });

  it('a transfer is held for review as "elsewhere" if its sender\'s name matches a payer only in the other building', async () => {
    const { elm, oak } = await openSharedAccount();
    await oak.charge(31_000, "Lena Holz");
    for (const house of [elm, oak])
      await house.send(entry(310, { name: "Lena Holz", iban: BOB, text: "Fee" }));
    expect([...(await elm.list()), ...(await oak.list())]).toMatchObject([
      { status: "open", held: "elsewhere" },
      expect.not.objectContaining({ held: "elsewhere" }),
    ]);
  });

  it("a transfer booked in one building can't be booked in the other until the first booking is undone", async () => {
    const { elm, oak, stan } = await openSharedAccount();
    const statement = await elm.send(
      stansEntry(250, "Fee for März", { reference: "B1" }),
    );
    await oak.upload(
      "Datum;Name;Text;Betrag\n02.03.2026;ORDER, STAN;FEE FOR MAERZ;250,00",
    );
    const [[elmTransfer], [{ id }]] = [await elm.list(), await oak.list()];
    const refusal = { code: "TRANSFER_BOOKED_ELSEWHERE" };
    await expect(
      call("billing.matchTransfer", { id, invoiceId: stan[1].id }),
    ).rejects.toMatchObject(refusal);
    await expect(call("billing.bookTransferAsCash", { id })).rejects.toMatchObject(
      refusal,
    );
    await call("billing.ignoreTransfer", { id });
    await call("billing.releaseTransfer", { id: elmTransfer.id });
    expect(await oak.statuses()).toEqual(["open"]);
    const both = await Promise.allSettled(
      [elmTransfer.id, id].map((transferId, index) =>
        call("billing.matchTransfer", { id: transferId, invoiceId: stan[index].id }),
      ),
    );
    expect(both.map(({ status }) => status).sort()).toEqual(["fulfilled", "rejected"]);
    await call("billing.withdrawStatement", { id: statement.id, reason });
    expect(await oak.statuses()).toEqual([
      both[0].status === "fulfilled" ? "open" : "matched",
    ]);
  });

  it("a transfer that pays invoices in both buildings can be split between them", async () => {
    const { elm, oak, stan } = await openSharedAccount();
    for (const house of [elm, oak])
      await house.send(stansEntry(550, `${stan[0].reference} ${stan[1].reference}`));
    const [[first], [second]] = [await elm.list(), await oak.list()];
    await call("billing.assignTransfer", {
      id: first.id,
      parts: [{ accountId: stan[0].accountId, amount: 25_000 }],
    });
    expect(await call("billing.suggestForTransfer", { id: second.id })).toMatchObject({
      rest: 30_000,
      accounts: [{ reasons: expect.arrayContaining(["amount"]) }],
    });
    expect(
      await call("billing.matchTransfer", { id: second.id, invoiceId: stan[1].id }),
    ).toMatchObject({ parts: [{ amount: 30_000 }] });
    expect(await loadOpenAmounts(stan)).toEqual([0, 0]);
  });

  it("a returned transfer reopens its invoice and is marked as returned in both buildings", async () => {
    const { elm, oak, stan } = await openSharedAccount();
    for (const file of [
      stansEntry(250, "Fee"),
      stansEntry(-250, "Fee", { more: REVERSED }),
    ])
      for (const house of [elm, oak]) await house.send(file);
    expect([await elm.statuses(), await oak.statuses()]).toEqual([
      ["returned"],
      ["returned"],
    ]);
    expect(await loadOpenAmounts(stan)).toEqual([25_000, 30_000]);
  });
});

/** Builds consecutive statement files of one day, one for each group of payments, with running balances. */
function writeFiles(groups) {
  let closing = 0;
  return groups.map((payments) => {
    const opening = closing;
    closing += sum(payments.map(({ amount }) => amount));
    const entries = payments.map(({ amount, name, iban, text }) =>
      entry(amount, { name, iban, text }),
    );
    return [balance("OPBD", opening), balance("CLBD", closing), ...entries];
  });
}

it.each([[[0, 2, 1]], [[2, 0, 1]], [[0, 2, 3, 1]], [[3, 0, 2, 1]]])(
  "books two identical payments of one day separately when the files are imported in the order %j",
  async (order) => {
    const { send, balances } = await openHouse();
    const [ida, bob] = [
      { amount: 250, text: "Fee" },
      { amount: 100, text: "Garage" },
    ];
    const files = writeFiles([[ida], [bob], [ida]]);
    // A fourth file contains all payments of the day.
    files.push(...writeFiles([[ida, bob, ida]]));
    const ids = [];
    for (const index of order) ids[index] = (await send(...files[index])).id;
    expect((await balances()).bank).toBe(60_000);
    for (const id of [ids[3], ids[0]].filter(Boolean))
      await call("billing.withdrawStatement", { id, reason });
    expect((await balances()).bank).toBe(35_000);
  },
);

const scenario = fc.record({
  oakFee: fc.constantFrom(300, 250),
  isKnownInOak: fc.boolean(),
  /** For each file, the indexes of the possible payments that it contains. */
  groups: fc.array(fc.array(fc.nat(4), { minLength: 1, maxLength: 3 }), {
    minLength: 3,
    maxLength: 3,
  }),
  /** The order of the imports, as pairs of a file's index and a building's index. */
  imports: fc.shuffledSubarray(
    [0, 1, 2].flatMap((file) => [
      [file, 0],
      [file, 1],
    ]),
    { minLength: 6 },
  ),
  steps: fc.array(fc.constantFrom("wait", "decide", "slip"), {
    minLength: 6,
    maxLength: 6,
  }),
});

async function play({ oakFee, isKnownInOak, groups, imports, steps }) {
  const { elm, oak, stan } = await openSharedAccount(oakFee, isKnownInOak);
  const houses = [elm, oak];
  const bob = await oak.charge(18_000, "Bob Baker");
  const standingOrder = { name: "Stan Order", iban: ANN };
  const possiblePayments = [
    { ...standingOrder, amount: 250, text: "Fee A", to: stan[0] },
    { ...standingOrder, amount: oakFee, text: "Fee B", to: stan[1] },
    { ...standingOrder, amount: 40, text: stan[1].reference, to: stan[1] },
    { name: "Bob Baker", iban: BOB, amount: 180, text: bob.reference, to: bob },
    { amount: 7, text: "Key", to: stan[0] },
  ];
  const payments = groups.map((group) => group.map((index) => possiblePayments[index]));
  const findPayee = ({ text }) =>
    possiblePayments.find((payment) => payment.text === text).to;
  const assign = ({ id }, { accountId }) =>
    call("billing.assignTransfer", { id, parts: [{ accountId }] });
  const STEPS = {
    wait: async () => {},
    /** The manager assigns each open transfer that belongs to a payer of this building. */
    async decide(house) {
      for (const transfer of await house.list())
        if (transfer.status === "open" && findPayee(transfer).buildingId === house.id)
          await assign(transfer, findPayee(transfer));
    },
    /**
     * The manager tries to book a transfer that the other building has booked, which fails. Then a matched transfer is
     * released in the other building.
     */
    async slip(house, houseIndex) {
      const taken = (await house.list()).find(({ status }) => status === "ignored");
      if (!taken) return;
      await expect(assign(taken, stan[houseIndex])).rejects.toMatchObject({
        code: "TRANSFER_BOOKED_ELSEWHERE",
      });
      const { id } = (await houses[1 - houseIndex].list()).find(
        ({ status }) => status === "matched",
      );
      await call("billing.releaseTransfer", { id });
    },
  };
  const files = writeFiles(payments);
  for (const [index, [file, houseIndex]] of imports.entries()) {
    await houses[houseIndex].send(...files[file]);
    await STEPS[steps[index]](houses[houseIndex], houseIndex);
  }
  for (const house of houses) await STEPS.decide(house);

  const transfers = [...(await elm.list()), ...(await oak.list())];
  const booked = transfers.filter(({ status }) => status === "matched");
  expect(
    booked.map(({ parts, amount }) => `${parts[0].accountId} ${amount}`).sort(),
  ).toEqual(
    payments
      .flat()
      .map(({ to, amount }) => `${to.accountId} ${amount * 100}`)
      .sort(),
  );
  expect(transfers.filter(({ status }) => status === "open")).toEqual([]);
  const closing = 100 * sum(payments.flat().map(({ amount }) => amount));
  for (const { balances } of houses) expect((await balances()).bank).toBe(closing);
}

it("books each payment once and to the right payer, in whatever order the buildings import the files", () =>
  fc.assert(fc.property(scenario, play), {
    numRuns: Number(process.env.MODEL_RUNS ?? 5),
    endOnFailure: true,
  }));
