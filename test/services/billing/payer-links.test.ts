/**
 * Tests how a manager unlinks a user from a payer account. In the scenario, a tenant got the owner's account by typing
 * the owner's name.
 */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { accounts } from "../../../services/billing/books/payers/repository.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const NAME = "Nora Reed";
const day = billing.day(-1);

async function openLinked() {
  const house = await billing.openHouse();
  const { asManager } = house;
  const payerId = newId();
  const user = { displayName: NAME, email: "tom@example.com" };
  billing.users.set(payerId, user);
  const unitId = house.addUnit("A1", { name: NAME });
  const login = {
    ...user,
    userId: payerId,
    unitId,
    unitName: "A1",
    relation: "tenant",
    isCurrent: true,
    entries: [],
  };
  billing.answers["residency.listLogins"] = () => ({ logins: [login] });
  const { id } = await asManager("billing.createPayerAccount", {
    id: house.id,
    name: NAME,
    unitId,
  });
  const link = () => asManager("billing.updatePayerAccount", { id, payerId });
  await link();
  // Release 1.0.0 stored links without `isConfirmed`.
  await accounts(billing.db).updateOne({ _id: id }, { $unset: { isConfirmed: 1 } });
  const amounts = async (accountId) =>
    (await asManager("billing.getAccountStatement", { id: accountId })).lines
      .map(({ amount }) => amount)
      .sort((a, b) => a - b);
  return {
    ...house,
    accountId: id,
    login,
    link,
    unlink: (more = {}) =>
      asManager("billing.unlinkPayerAccount", { id, payerId, ...more }),
    chargeOwner: (amount) =>
      house.charge(amount, NAME, { buyer: { name: NAME, address: "1 Elm Street, A1" } }),
    chargeTenant: (amount) => house.charge(amount, NAME, { payerId }),
    payCash: (amount) =>
      asManager("billing.createAccountReceipt", {
        id,
        way: "cash",
        day,
        amount,
        separate: true,
      }),
    undecided: async () =>
      (await asManager("billing.listPayerLinks", { id: house.id })).items,
    async statements() {
      const { items } = await asManager("billing.listPayerAccounts", {
        id: house.id,
        payerId,
      });
      return { owner: await amounts(id), tenant: await amounts(items[0].id) };
    },
  };
}

it("an old link between a user and a payer account is unconfirmed until the resident list or a manager confirms it", async () => {
  const { login, link, undecided, accountId } = await openLinked();
  login.entries.push({ unitId: login.unitId, name: NAME });
  expect(await undecided()).toEqual([]);
  login.entries.pop();
  expect(await undecided()).toMatchObject([{ status: "unconfirmed", accountId }]);
  await link();
  expect(await undecided()).toEqual([]);
});

it("unlinking a tenant from the owner's account gives each their own invoices and payments, without changing the ledger", async () => {
  const house = await openLinked();
  const { number } = await house.chargeTenant(1_500);
  await house.upload([{ amount: "15.00", text: `Invoice ${number}` }]);
  await house.payCash(70_000);
  const [fee, key] = [await house.chargeOwner(20_000), await house.chargeTenant(8_000)];
  await house.asManager("billing.creditInvoice", {
    id: key.id,
    amount: 1_000,
    reason: "Too much",
  });
  const ledger = await house.balances();

  expect(await house.unlink()).toMatchObject({
    payerId: null,
    address: "1 Elm Street, A1",
    balances: [{ balance: -50_000, credit: 50_000, prepaid: 0 }],
  });
  expect(await house.statements()).toEqual({
    owner: [-70_000, 20_000],
    tenant: [-1_500, -1_000, 1_500, 8_000],
  });
  const read = ({ id }) => house.asManager("billing.getInvoice", { id });
  expect(await read(fee)).toMatchObject({ payerId: null, rest: 0 });
  expect(await read(key)).toMatchObject({ payerId: house.login.userId, rest: 7_000 });
  expect(await house.balances()).toEqual(ledger);
  expect(await house.undecided()).toEqual([]);
});

it("after unlinking, corrections of the owner's entries are posted to the owner's account", async () => {
  const house = await openLinked();
  const [cash, fee] = [await house.payCash(500), await house.chargeOwner(20_000)];
  await house.upload([{ amount: "30.00", text: `Invoice ${fee.number}` }]);
  await house.unlink();
  const { items } = await house.asManager("billing.listTransfers", { id: house.id });
  await house.asManager("billing.releaseTransfer", { id: items[0].id });
  await house.asManager("billing.reverseAccountItem", { id: cash.id, reason: "Wrong" });
  await house.asManager("billing.creditInvoice", { id: fee.id, reason: "Wrong" });
  expect(await house.statements()).toEqual({
    owner: [-20_000, -3_000, -500, 500, 3_000, 20_000],
    tenant: [],
  });
});

it("when unlinking, a manager chooses which entries move to the user's account, and can redo that choice", async () => {
  const house = await openLinked();
  const [cash, fee, key] = [
    await house.payCash(500),
    await house.chargeOwner(200),
    await house.chargeTenant(80),
  ];
  await expect(house.unlink({ moveIds: [newId()] })).rejects.toMatchObject({
    code: "ACCOUNT_ENTRY_NOT_MOVABLE",
  });
  await house.unlink({ moveIds: [fee.id] });
  expect(await house.statements()).toEqual({ owner: [-500, 80], tenant: [200] });
  expect((await house.link()).balances).toMatchObject([{ balance: -220, credit: 220 }]);
  await house.unlink({ moveIds: [cash.id, key.id] });
  expect(await house.statements()).toEqual({ owner: [200], tenant: [-500, 80] });
});

it("rejects unlinking a user from the account that was created for that user", async () => {
  const house = await openLinked();
  await house.unlink();
  const { accountId } = await house.chargeTenant(80);
  await expect(house.unlink({ id: accountId })).rejects.toMatchObject({
    code: "ACCOUNT_NOT_LINKED",
  });
});
