/**
 * Tests discounts in fee corrections: a payer owes the price of their days, less the part of each credit note that the
 * manager has marked as a discount.
 */
import { expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";

const { billing, records, bill, openHouse } = await setUpBillingWithResidency();

/**
 * Applies fee corrections until none is left. When a correction asks how much of a credit note is a discount, the
 * answer comes from `discounts`.
 * @returns the ids of the credit notes that the corrections asked about
 */
async function correctAll(house, discounts, more = {}) {
  const askedNoteIds = [];
  for (let round = 0; round < 5; round++) {
    const corrections = await house.corrections(more);
    if (corrections.length === 0) return askedNoteIds;
    const ids = corrections.flatMap(({ notes = [] }) => notes.map(({ id }) => id));
    await house.correct({
      ...more,
      discounts: ids.map((id) => `${id}:${discounts.get(id)}`),
    });
    askedNoteIds.push(...ids);
  }
  throw new Error("The corrections do not end.");
}

/**
 * Each row has the fee in euros and a list of steps. `note 30/20` adds a credit note of €30, of which €20 is a
 * discount, to Ann's newest invoice. `leaves 20` makes the 20th her last day. `= 170` asserts that she owes €170.
 */
it.each([
  [310, "note 30/30, leaves 20, = 170, leaves 15, = 120"],
  [310, "note 110/0, leaves 20, = 200, leaves 25, = 250"],
  [310, "note 110/0, leaves 20, = 200, stays, = 310"],
  [310, "note 50/0, leaves 20, = 200, leaves 15, = 150"],
  [341, "note 31/0, leaves 20, = 220, price 310, = 200"],
  [341, "leaves 20, = 220, price 310, = 200, stays, = 310"],
  [310, "note 230/20, leaves 10, = 80, leaves 5, = 30"],
  [310, "note 150/150, sells 10, = 0, stays, = 160"],
  [310, "leaves 10, leaves 20, note 30/30, = 170, leaves 10, = 70"],
  [310, "leaves 10, stays, note 150/150, leaves 12, = 0, stays, = 160"],
  [310, "note 30/30, writeOff 50, leaves 20, = 120"],
])(
  "fee corrections give the right debt for a March fee of €%d after these changes: %s",
  async (amount, story) => {
    const house = await openHouse({ payer: "tenant", amount: amount * 100 });
    const { contactId: id } = await house.addFlat("A1", { name: "Ann" });
    const { id: runId } = await house.charge("2025-03");
    const discounts = new Map();
    const correct = (more = {}) => correctAll(house, discounts, more);
    const change = (fields) =>
      records("updateContact", { id, ...fields }).then(() => correct());
    const toDate = (day) => `2025-03-${String(day).padStart(2, "0")}`;
    const findNewest = async () => (await house.invoices()).at(-1);
    const steps = {
      async note(amount, discount) {
        const note = { amount: amount * 100, reason: "Agreed", isMistake: true };
        const { id } = await bill("creditInvoice", {
          id: (await findNewest()).id,
          ...note,
        });
        discounts.set(id, discount * 100);
      },
      async writeOff(amount) {
        const { id: invoiceId, accountId: id } = await findNewest();
        const params = { id, invoiceId, amount: amount * 100, reason: "Hopeless" };
        await bill("createWriteOff", { ...params, day: billing.day() });
      },
      leaves: (day) => change({ to: toDate(day) }),
      sells: (day) =>
        change({ name: "Bert", from: toDate(day + 1), isSamePerson: false }),
      stays: () => change({ name: "Ann", from: null, to: null }),
      async price(amount) {
        await bill("updatePlan", { id: house.planId, amount: amount * 100 });
        await correct({ runId });
      },
      "=": async (amount) =>
        expect(await house.balances()).toContain(`Ann ${amount * 100}`),
    };
    for (const [name, ...numbers] of story.split(", ").map((one) => one.split(/[ /]/)))
      await steps[name](...numbers.map(Number));
  },
);

it("an answer also corrects an invoice that stays right in its days, while other days are added", async () => {
  const house = await openHouse({ payer: "tenant", amount: 31_000 });
  const { contactId: id } = await house.addFlat("A1", { name: "Ann" });
  await house.charge("2025-03");
  await records("updateContact", { id, to: "2025-03-18" });
  await house.correct();
  const invoice = (await house.invoices()).at(-1);
  const note = await bill("creditInvoice", {
    id: invoice.id,
    amount: 5_000,
    reason: "Agreed",
  });
  await records("updateContact", { id, to: "2025-03-29" });
  expect(await correctAll(house, new Map([[note.id, 1_000]]))).toEqual([note.id]);
  expect(await house.balances()).toEqual(["Ann 28000"]);
});

it("rejects a fee correction if a credit note's discount is missing, is given twice, or exceeds the credit note", async () => {
  const house = await openHouse();
  const { contactId } = await house.addFlat("A1", { name: "Ann" });
  await house.charge("2025-03");
  const [invoice] = await house.invoices();
  const { id } = await bill("creditInvoice", {
    id: invoice.id,
    amount: 500,
    reason: "Agreed",
  });
  await records("updateContact", {
    id: contactId,
    name: "Bert",
    from: "2025-03-11",
    isSamePerson: false,
  });
  for (const answers of [
    { discounts: [] },
    { discounts: [`${id}:501`] },
    { discounts: [`${id}:0`, `${id}:1`] },
    { discounts: [`${id}:0`, `${invoice.id}:0`] },
  ])
    await expect(house.correct(answers)).rejects.toMatchObject({
      code: "NOTE_ANSWER_INVALID",
    });
});

const day = fc.integer({ min: 2, max: 30 });
const step = (kind, fields = {}) => fc.record({ kind: fc.constant(kind), ...fields });
const percent = fc.integer({ min: 1, max: 97 });
const noteStep = step("note", {
  size: percent,
  discount: fc.oneof(fc.constantFrom(0, 100), percent),
});
const anyStep = fc.oneof(
  noteStep,
  step("leaves", { day }),
  step("leaves", { day: fc.oneof(day, fc.constant(31)) }),
  step("price", { amount: fc.integer({ min: 20_000, max: 90_000 }) }),
  step("share", { day, share: fc.integer({ min: 10, max: 90 }) }),
  step("draft"),
);
/** Random sequences of steps. Set `DISCOUNT_SEED` and `DISCOUNT_RUNS` to try more. */
const histories = await fc.sample(
  fc.tuple(
    fc.constantFrom("unit", "share"),
    noteStep,
    fc.array(fc.tuple(anyStep, fc.boolean()), { minLength: 4, maxLength: 8 }),
  ),
  {
    seed: Number(process.env.DISCOUNT_SEED ?? 1),
    numRuns: Number(process.env.DISCOUNT_RUNS ?? 12),
    plugins: [fc.unbiased()],
  },
);

/**
 * Computes what Ann and Bob should owe for March, in cents, day by day and without the service. Bob lives in the other
 * flat all month.
 */
function computeDebts({ basis, amount, lastDay, shareFrom, notes }) {
  const shares = Array.from({ length: 31 }, (_, index) =>
    shareFrom.slice(0, index + 2).findLast(Boolean),
  );
  const prices = shares.map(
    (share) => (basis === "unit" ? amount : (amount * share) / (share + 50)) / 31,
  );
  const sum = (amounts) => amounts.reduce((total, part) => total + part, 0);
  // A credit note reduces the debt by its full amount until a correction replaces its invoice. After that, only its
  // discount counts.
  const reduction = sum(
    notes.map((note) => (note.wasAsked ? note.discount : note.amount)),
  );
  return [
    Math.max(0, sum(prices.slice(0, lastDay)) - reduction),
    basis === "unit" ? amount : amount - sum(prices),
  ];
}

it.each(histories)(
  "with a fee plan by %s, both tenants' debts match an independent day-by-day calculation after the changes %j and %j",
  async (basis, first, steps) => {
    const facts = {
      basis,
      amount: 62_000,
      lastDay: 31,
      shareFrom: [50],
      notes: [],
    };
    const house = await openHouse({ payer: "tenant", basis, amount: facts.amount });
    const { unitId, contactId } = await house.addFlat(
      "A1",
      { name: "Ann" },
      { share: 50 },
    );
    await house.addFlat("B1", { name: "Bob" }, { share: 50 });
    const { id: runId } = await house.charge("2025-03");
    const toDate = (day) => `2025-03-${String(day).padStart(2, "0")}`;
    async function correct(more = {}) {
      const discounts = new Map(facts.notes.map(({ id, discount }) => [id, discount]));
      for (const id of await correctAll(house, discounts, more)) {
        const note = facts.notes.find((note) => note.id === id);
        expect(note.wasAsked).toBeUndefined();
        note.wasAsked = true;
      }
    }
    const stepActions = {
      async note({ size, discount }) {
        const invoice = (await house.invoices()).findLast(
          (invoice) => invoice.unitId === unitId && invoice.number,
        );
        const amount = Math.floor(((invoice?.rest ?? 0) * size) / 100);
        if (amount === 0) return;
        const { id } = await bill("creditInvoice", {
          id: invoice.id,
          amount,
          reason: "Agreed",
          isMistake: size % 2 === 0,
        });
        facts.notes.push({ id, amount, discount: Math.floor((amount * discount) / 100) });
      },
      async leaves({ day }) {
        facts.lastDay = day;
        await records("updateContact", {
          id: contactId,
          to: day === 31 ? null : toDate(day),
        });
      },
      async price({ amount }) {
        facts.amount = amount;
        await bill("updatePlan", { id: house.planId, amount });
        await correct({ runId });
        // Stores the price on the run even if nothing was left to correct.
        await house.correct({ runId, discounts: [] });
      },
      async share({ day, share }) {
        facts.shareFrom[day] = share;
        await records("updateUnit", { id: unitId, share, shareFrom: toDate(day) });
      },
      draft: () => house.draft("2025-03"),
    };
    for (const [{ kind, ...fields }, isCorrected] of [[first, false], ...steps]) {
      await stepActions[kind](fields);
      if (isCorrected) await correct();
    }
    await correct();
    await house.charge("2025-03");
    await correct();
    const owed = (await house.balances()).map((line) => Number(line.split(" ")[1]));
    // The comparison has a tolerance, because the service rounds each part of the month separately.
    const expected = computeDebts(facts).map((debt) => expect.closeTo(debt, -1));
    expect(owed).toEqual(expected);
  },
);
