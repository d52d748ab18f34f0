/** Tests that fee corrections ask about every credit note that no manager has confirmed. */
import { expect, it } from "@jest/globals";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";

const { billing, records, bill, openHouse } = await setUpBillingWithResidency();

/** Replaces the manager's answer on a cancelled invoice by the fields that an earlier release has stored. */
const storeAsEarlier = (_id, $set) =>
  billing.db
    .collection("invoices")
    .updateOne(
      { _id },
      { $set, $unset: { confirmedNotes: "", isDiscountConfirmed: "" } },
    );

/** Charges Ann €310 for March, and gives her a credit note. */
async function creditAnn(amount, isMistake) {
  const house = await openHouse({ payer: "tenant" });
  const { contactId } = await house.addFlat("A1", { name: "Ann" });
  const { id: runId } = await house.charge("2025-03");
  const [invoice] = await house.invoices();
  const note = await bill("creditInvoice", {
    id: invoice.id,
    amount,
    reason: "Agreed",
    isMistake,
  });
  return {
    ...house,
    runId,
    invoiceId: invoice.id,
    noteId: note.id,
    leave: (day) => records("updateContact", { id: contactId, to: `2025-03-${day}` }),
    reprice: (amount) => bill("updatePlan", { id: house.planId, amount }),
    /**
     * Corrects as the portal does until nothing is listed, and answers `discount` for the credit note.
     * @returns how often the manager was asked
     */
    async answer(discount, params = {}) {
      let questionCount = 0;
      for (let round = 0; round < 5; round++) {
        const corrections = await house.corrections(params);
        if (corrections.length === 0) return questionCount;
        const notes = corrections.flatMap(({ notes = [] }) => notes);
        await house.correct({
          ...params,
          invoiceIds: corrections.map(({ invoiceId }) => invoiceId),
          discounts: notes.map(({ id }) => `${id}:${discount}`),
        });
        questionCount += notes.length;
      }
      throw new Error("The corrections do not end.");
    },
  };
}

it("a discount that equals a price cut is kept, and is asked about although the invoice looks right", async () => {
  const house = await creditAnn(2_000, false);
  const { runId } = house;
  await house.reprice(29_000);
  await expect(house.correct({ runId })).rejects.toMatchObject({
    code: "NOTE_ANSWER_INVALID",
  });
  expect(await house.answer(2_000, { runId })).toBe(1);
  expect(await house.balances()).toEqual(["Ann 27000"]);
});

it("an answer that changes no amount reissues nothing, and counts in later corrections", async () => {
  const house = await creditAnn(2_000, false);
  const { runId } = house;
  await house.reprice(29_000);
  expect(await house.corrections({ runId })).toMatchObject([
    { isUnchanged: true, recharges: [], notes: [{ id: house.noteId }] },
  ]);
  expect(await house.answer(0, { runId })).toBe(1);
  expect(await house.invoices()).toMatchObject([{ id: house.invoiceId }]);
  expect(await house.balances()).toEqual(["Ann 29000"]);
  await house.reprice(31_000);
  expect(await house.answer(2_000, { runId })).toBe(0);
  expect(await house.balances()).toEqual(["Ann 31000"]);
});

it("does not ask about a credit note if its unit's days and price are the same", async () => {
  const house = await creditAnn(2_000, false);
  expect(await house.answer(0, { runId: house.runId })).toBe(0);
  await house.reprice(29_000);
  expect(await house.answer(0)).toBe(0);
});

it.each([
  [0, "Ann 25000"],
  [2_000, "Ann 23000"],
])(
  "after an earlier release has offset a credit note, a later last day asks again, and a discount of %i gives %s",
  async (discount, balance) => {
    const house = await creditAnn(11_000, true);
    await house.leave(20);
    await house.answer(0);
    await storeAsEarlier(house.invoiceId, { mistake: { amount: 11_000, price: 31_000 } });
    expect(await house.answer(discount)).toBe(0);
    await house.leave(25);
    expect(await house.answer(discount)).toBe(1);
    expect(await house.balances()).toEqual([balance]);
    await house.leave(28);
    expect(await house.answer(discount)).toBe(0);
    expect(await house.balances()).toEqual([`Ann ${28_000 - discount}`]);
  },
);

it("charges a discount that an earlier release has guessed again if the manager says that it was none", async () => {
  const house = await creditAnn(3_000, false);
  await house.leave(20);
  await house.answer(3_000);
  await storeAsEarlier(house.invoiceId, { undecidedNoteIds: [house.noteId] });
  expect(await house.corrections()).toEqual([]);
  expect(await house.balances()).toEqual(["Ann 17000"]);
  await house.leave(25);
  expect(await house.answer(0)).toBe(1);
  expect(await house.balances()).toEqual(["Ann 25000"]);
});

it("does not ask again about a credit note that was answered after an earlier release had guessed it", async () => {
  const house = await creditAnn(3_000, false);
  await house.leave(20);
  await house.answer(3_000);
  const [replacement] = await house.invoices();
  await house.leave(15);
  await house.correct({ discounts: [] });
  await storeAsEarlier(house.invoiceId, { undecidedNoteIds: [house.noteId] });
  const invoices = billing.db.collection("invoices");
  await invoices.updateOne(
    { _id: replacement.id },
    { $set: { isDiscountConfirmed: true } },
  );
  await house.leave(25);
  expect(await house.answer(0)).toBe(0);
  expect(await house.balances()).toEqual(["Ann 22000"]);
});
