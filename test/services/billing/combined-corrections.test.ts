/**
 * Tests corrections that affect each other: backdated entries, withdrawn statements, merged accounts, and bank files
 * that share a day.
 */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import {
  POSTINGS,
  type PostingDoc,
} from "../../../services/billing/books/ledger/postings.ts";
import { accounts, items } from "../../../services/billing/books/payers/repository.ts";
import { ANN, balance, entry, message, zip } from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const { day } = billing;
const call = billing.as(newActor("admin"));
const reason = "The wrong file";
const withdraw = ({ id }) => call("billing.withdrawStatement", { id, reason });
const payCash = (id, amount, on = day()) =>
  call("billing.createAccountReceipt", {
    id,
    way: "cash",
    day: on,
    amount,
    separate: true,
  });
const readStatement = (id, more = {}) =>
  call("billing.getAccountStatement", { id, ...more });
const loadOpenAmounts = (...invoiceList) =>
  Promise.all(
    invoiceList.map(async ({ id }) => (await call("billing.getInvoice", { id })).rest),
  );
function addLogin(): string {
  const userId = newId();
  billing.users.set(userId, { displayName: "Tom Tenant", email: null });
  return userId;
}

it("a backdated write-off can't exceed the payer's lowest debt between its date and today", async () => {
  const { charge, balances } = await billing.openHouse();
  const { accountId: id } = await charge(25_000);
  await payCash(id, 25_000, day(-10));
  await call("billing.createOpeningBalance", { id, day: day(-30), amount: 125_000 });
  const params = { id, day: day(-20), reason };
  await expect(
    call("billing.createWriteOff", { ...params, amount: 125_000 }),
  ).rejects.toMatchObject({
    code: "WRITE_OFF_ABOVE_DEBT",
    data: { conflicts: [{ amount: 100_000 }] },
  });
  expect(await call("billing.createWriteOff", params)).toMatchObject({ amount: 100_000 });
  expect(await balances(day(-10))).not.toHaveProperty("receivable");
});

it.each(["statement", "cash"])(
  "undoing a mistaken %s payment reallocates other payments to the oldest debt, except those made for a specific invoice",
  async (mistake) => {
    const { charge, upload } = await billing.openHouse();
    const old = await charge(300);
    const wrong =
      mistake === "cash"
        ? await payCash(old.accountId, 300)
        : await upload([{ amount: "3.00", day: day(), text: old.reference }]);
    await payCash(old.accountId, 200);
    await billing.clock.advance(20 * DAY_MS);
    const [later, chosen] = [await charge(250), await charge(70)];
    await call("billing.createReceipt", { id: chosen.id, way: "cash", day: day() });
    if (mistake === "cash")
      await call("billing.reverseAccountItem", { id: wrong.id, reason });
    else await withdraw(wrong);
    expect(await loadOpenAmounts(old, later, chosen)).toEqual([100, 250, 0]);
    expect((await readStatement(old.accountId)).lines).toContainEqual(
      expect.objectContaining({ kind: "correction", corrects: "payment", note: reason }),
    );
  },
);

it("a reversal does not change a payer's account statement for closed days", async () => {
  const { id, charge } = await billing.openHouse();
  const { accountId } = await charge(900);
  const cash = await payCash(accountId, 700, day(-20));
  await call("billing.closePeriod", { id, until: day(-10) });
  const closed = await readStatement(accountId, { to: day(-10) });
  await call("billing.reverseAccountItem", { id: cash.id, reason });
  expect(await readStatement(accountId, { to: day(-10) })).toEqual(closed);
  expect((await readStatement(accountId)).lines[1]).toMatchObject({
    day: day(-9),
    movedOn: day(-20),
    amount: 700,
  });
});

describe("linking and unlinking payer accounts", () => {
  async function openTwo() {
    const house = await billing.openHouse();
    const payerId = addLogin();
    const { id } = await call("billing.createPayerAccount", {
      id: house.id,
      name: "Nora Reed",
    });
    return {
      ...house,
      owner: id,
      payerId,
      link: () => call("billing.updatePayerAccount", { id, payerId }),
      unlink: (more = {}) => call("billing.unlinkPayerAccount", { id, payerId, ...more }),
    };
  }

  it("a payment dated before an opening balance is ignored while the accounts are linked, and counts again after unlinking", async () => {
    const { owner, payerId, charge, upload, link, unlink, balances } = await openTwo();
    await call("billing.createOpeningBalance", { id: owner, day: day(-10), amount: 500 });
    const key = await charge(200, "Tom Tenant", { payerId });
    await upload([{ amount: "2.00", day: day(-20), text: key.reference }]);
    const balancesBeforeLink = await balances();
    expect((await link()).balances).toMatchObject([{ balance: 700 }]);
    const movable = (await call("billing.previewUnlink", { id: owner })).items;
    expect(movable.map(({ kind }) => kind)).toEqual(["invoice", "receipt"]);
    expect(
      (await unlink({ moveIds: movable.map(({ id }) => id) })).balances,
    ).toMatchObject([{ balance: 500 }]);
    expect(await balances()).toEqual(balancesBeforeLink);
    expect(await loadOpenAmounts(key)).toEqual([0]);
  });

  it("after unlinking, the owner's account statement omits a refund for an invoice from an earlier release", async () => {
    const { owner, payerId, charge, link, unlink } = await openTwo();
    const fee = await charge(200, "Nora Reed", { accountId: owner });
    await accounts(billing.db).updateOne({ _id: owner }, { $set: { earlier: [fee.id] } });
    await link();
    await unlink();
    const postings = billing.db.collection<PostingDoc>(POSTINGS);
    const _id = newId();
    await postings.insertOne({
      ...(await postings.findOne({ "subject.id": fee.id })),
      _id,
      cause: `refund.accepted/${_id}`,
      account: `receivable:${payerId}`,
      amount: 50,
    });
    const { closing } = await readStatement(owner);
    await postings.deleteOne({ _id });
    expect(closing).toBe(200);
  });

  it("a user's data export lists their rejected account links, and deleting the user erases those links", async () => {
    const {
      id: buildingId,
      owner,
      payerId: userId,
      charge,
      upload,
      unlink,
    } = await openTwo();
    await unlink();
    const { reference: text } = await charge(200, "Tom Tenant", { payerId: userId });
    const { id } = await withdraw(await upload([{ amount: "2.00", day: day(), text }]));
    expect(
      (await billing.call("billing.exportPerson", { userId })).rejectedLinks,
    ).toEqual([{ buildingId, accountId: owner }]);
    await billing.deliver("user.deleted", { userId, version: 1 });
    expect(await accounts(billing.db).countDocuments({ rejectedIds: userId })).toBe(0);
    expect((await call("billing.getStatement", { id })).withdrawal.reason).toBe("");
  });
});

describe("bank files that cover the same day", () => {
  const FEE = entry(5, { iban: ANN, name: "Ida Müller", text: "Fee for March" });
  const UPPERCASE_FEE = entry(5, {
    iban: ANN,
    name: "IDA MUELLER",
    text: "FEE FOR MARCH",
  });
  const buildFile = (iban, opening, ...entries) =>
    message(53, [
      balance("OPBD", opening),
      balance("CLBD", opening + 5 * entries.length),
      ...entries,
    ]).replace(IBAN, iban);

  it("a payment that two files spell differently is booked once, even if the files are in one ZIP archive", async () => {
    const { iban, upload } = await billing.openHouse();
    const files = {
      "a.xml": buildFile(iban, 0, FEE),
      "b.xml": buildFile(iban, 0, UPPERCASE_FEE),
      "c.xml": buildFile(iban, 0, UPPERCASE_FEE, UPPERCASE_FEE),
    };
    expect(await upload(zip(files))).toMatchObject({
      fresh: 2,
      from: "2026-03-02",
      to: "2026-03-02",
      openingBalance: 0,
      closingBalance: 1_000,
    });
  });

  it.each([
    [0, 5, 10],
    [10, 5, 0],
  ])(
    "identical payments in consecutive files are all booked (opening balances %i, %i and %i)",
    async (...openings) => {
      const { iban, upload, balances } = await billing.openHouse();
      for (const opening of openings)
        await upload(buildFile(iban, opening, opening === 10 ? UPPERCASE_FEE : FEE));
      expect((await balances()).bank).toBe(1_500);
      await upload(`${buildFile(iban, 5, FEE)}\n`);
      await upload(buildFile(iban, 0, FEE, FEE, FEE));
      expect((await balances()).bank).toBe(1_500);
    },
  );

  it("withdrawing a file that release 1.0.0 misread lets a new import replace the misread transfer", async () => {
    const { id, upload } = await billing.openHouse();
    const file = `Buchungstag;Name;IBAN;Verwendungszweck;Betrag\n2026-03-02;Ida Test;${ANN};Fee;250,00`;
    const misread = await upload(file, { columns: "ignore:B,ignore:C,ignore:D" });
    await billing.db.collection("statements").updateMany(
      { buildingId: id },
      {
        $set: { layout: "day:buchungstag" },
        $unset: { marksOverlaps: "", mapping: "" },
      },
    );
    const right = await upload(`${file}\n`);
    await withdraw(misread);
    expect(await call("billing.getStatement", { id: right.id })).toMatchObject({
      uploadAgain: true,
    });
    await upload(`${file}\n`);
    expect((await call("billing.listTransfers", { id })).items).toMatchObject([
      { name: "Ida Test", text: "Fee" },
    ]);
  });
});

it.each([
  ["typed", [ANN]],
  ["learnt", []],
])(
  "undoing a transfer match made by release 1.0.0 keeps a manually entered IBAN but removes a learned IBAN: %s",
  async (how, ibans) => {
    const { charge, upload } = await billing.openHouse();
    const { accountId: id, reference: text } = await charge(200);
    if (how === "typed") await call("billing.updatePayerAccount", { id, ibans });
    const statement = await upload([{ amount: "2.00", day: day(), iban: ANN, text }]);
    await items(billing.db).updateMany({ accountId: id }, { $unset: { ibanProof: "" } });
    await withdraw(statement);
    expect(await call("billing.getPayerAccount", { id })).toMatchObject({ ibans });
  },
);

it("a marketplace job's bill that release 1.9.0 has settled manually is reopened when the bank statement with its payment is withdrawn", async () => {
  const { id: buildingId, upload, balances } = await billing.openHouse();
  const [id, now] = [newId(), billing.clock()];
  await billing.db.collection("job_bills").insertOne({
    _id: id,
    quoteId: newId(),
    buildingId,
    providerId: newId(),
    providerUserId: null,
    title: "Roof",
    status: "open",
    amount: 900,
    currency: "EUR",
    reference: "JOB00000000",
    orderedOn: day(-5),
    costOn: day(-5),
    jobVersion: 1,
    version: 1,
    createdAt: now,
    updatedAt: now,
  });
  const spend = (...amounts) =>
    upload(amounts.map((amount) => ({ amount, day: day(-1), direction: "DBIT" })));
  const readStatus = async () =>
    (await call("billing.listJobBills", { id: buildingId })).items[0].status;
  const [parts, other] = [await spend("4.00", "5.00"), await spend("10.00")];
  /** Settles the bill as release 1.9.0 did, without a link to its debits. */
  async function settle() {
    const { items: debits } = await call("billing.listJobBillDebits", { id });
    await call("billing.settleJobBill", { id, transferIds: debits.map(({ id }) => id) });
    await billing.db
      .collection("job_bills")
      .updateOne({ _id: id }, { $unset: { debits: "" } });
  }
  await settle();
  await billing.clock.advance(DAY_MS);
  await withdraw(await spend("1.00"));
  expect(await readStatus()).toBe("paid");
  await withdraw(parts);
  expect(await readStatus()).toBe("open");
  await settle();
  expect((await call("billing.reopenJobBill", { id })).status).toBe("open");
  await withdraw(other);
  expect(await balances(day(-1))).toEqual({});
});
