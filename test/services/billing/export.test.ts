/** Tests which details of a bank transfer a payer sees, on her account and in the export of her data. */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { ANN, BOB, entry, message } from "../../support/bank-files.ts";
import { IBAN } from "../../support/camt.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();

it("a payer's export has the text and IBAN of her own transfers, but only her amount and day of shared ones and a relative's, whose IBAN no route shows her", async () => {
  const { id, iban, asManager, charge, upload } = await billing.openHouse();
  const userId = newId();
  billing.users.set(userId, { displayName: "Ann Oak", email: null });
  const { id: accountId } = await asManager("billing.createPayerAccount", {
    id,
    payerId: userId,
    name: "Ann Oak",
    address: "1 Elm Street",
  });
  const other = await charge(5_000, "Cem Fir");
  const entries = [
    entry(10, { name: "OAK, ANN MARIA", iban: ANN, text: "My fee" }),
    entry(20, { name: "B. Oak", iban: BOB, text: "From dad" }),
    entry(80, { name: "Ann Oak", iban: ANN, text: "For two" }),
  ];
  await upload(message(53, entries).replace(IBAN, iban));
  for (const transfer of (
    await asManager("billing.listTransfers", { id })
  ).items.reverse()) {
    const parts =
      transfer.amount === 8_000
        ? [
            { accountId, amount: 3_000 },
            { accountId: other.accountId, amount: 5_000 },
          ]
        : [{ accountId, amount: transfer.amount }];
    await asManager("billing.assignTransfer", { id: transfer.id, parts });
  }
  const share = { accountId, day: expect.any(String), currency: "EUR" };
  const { transfers, accounts } = await billing.call("billing.exportPerson", { userId });
  const account = await asManager("billing.getPayerAccount", { id: accountId });
  expect([account.ibans, accounts[0].ibans]).toEqual([[ANN, BOB], [ANN]]);
  const asPayer = billing.as({ userId, sessionId: newId(), roles: [], memberships: [] });
  const { items } = await asPayer("billing.listOwnPayerAccounts", {});
  const ownAccount = await asPayer("billing.getPayerAccount", { id: accountId });
  expect([items[0].ibans, ownAccount.ibans]).toEqual([[ANN], [ANN]]);
  for (const action of ["getAccountStatement", "listAccountItems", "listAllocations"])
    expect(
      JSON.stringify(await asPayer(`billing.${action}`, { id: accountId })),
    ).not.toContain(BOB);
  expect(transfers).toEqual([
    { ...share, amount: 1_000, name: "OAK, ANN MARIA", iban: ANN, text: "My fee" },
    { ...share, amount: 2_000 },
    { ...share, amount: 3_000 },
  ]);
});
