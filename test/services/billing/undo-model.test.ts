/**
 * Tests that undoing a bookkeeping mistake restores the books. Two buildings get the same history, but in one a manager
 * also makes mistakes and undoes them. Set MISTAKE_RUNS to try more histories.
 */
import { expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { DAY_MS } from "#backbone/basics";
import {
  POSTINGS,
  type PostingDoc,
} from "../../../services/billing/books/ledger/postings.ts";
import { getReceivableAccount } from "../../../services/billing/books/payers/account.ts";
import { accounts } from "../../../services/billing/books/payers/repository.ts";
import type { Entry } from "../../support/camt.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();
const { day } = billing;
const RUNS = Number(process.env.MISTAKE_RUNS ?? 2);
const reason = "A mistake";

/** Opens a building in which Ann's debt and Bob's credit are so large that no step uses them up. */
async function openBuilding() {
  const house = await billing.openHouse();
  const { id, asManager } = house;
  const invoice = await house.charge(9_000_000, "Ann Able");
  const bob = await asManager("billing.createPayerAccount", { id, name: "Bob Baker" });
  await asManager("billing.createAccountReceipt", {
    id: bob.id,
    way: "cash",
    day: day(-40),
    amount: 9_000_000,
  });
  house.addUnit("A1", { name: "Ann Able" });
  house.addUnit("A2", { name: "Bob Baker" });
  await house.upload([
    { amount: "0.70", day: day(-9), name: "A stranger" },
    { amount: "0.30", day: day(-8), name: "A firm", direction: "DBIT" },
  ]);
  const { items } = await asManager("billing.listTransfers", { id, direction: "both" });
  const find = (wantedStatus: string): string =>
    items.find(({ status }) => status === wantedStatus)?.id ?? "";
  return {
    ...house,
    invoice,
    ann: invoice.accountId ?? "",
    bob: bob.id,
    waiting: find("open"),
    spent: find("outgoing"),
  };
}
type Building = Awaited<ReturnType<typeof openBuilding>>;
type Undo = () => Promise<unknown>;

interface StepInput {
  /** The id of a payer account. */
  id: string;
  day: string;
  amount: number;
}

const reverse =
  ({ asManager }: Building, { id }: { id: string }): Undo =>
  () =>
    asManager("billing.reverseAccountItem", { id, reason });

/** Each step books something, and returns a function that undoes it. */
const STEPS = {
  cash: async (building, input) =>
    reverse(
      building,
      await building.asManager("billing.createAccountReceipt", {
        ...input,
        way: "cash",
        separate: true,
      }),
    ),
  repayment: async (building, input) =>
    reverse(
      building,
      await building.asManager("billing.createRepayment", {
        ...input,
        id: building.bob,
        way: "cash",
        separate: true,
      }),
    ),
  opening: async (building, input) =>
    reverse(building, await building.asManager("billing.createOpeningBalance", input)),
  writeOff: async (building, { amount }) =>
    reverse(
      building,
      await building.asManager("billing.createWriteOff", {
        id: building.ann,
        day: day(),
        amount,
        reason,
      }),
    ),
  async receipt({ asManager, invoice }, input) {
    const { id } = await asManager("billing.createReceipt", {
      ...input,
      id: invoice.id,
      way: "cash",
      separate: true,
    });
    return () => asManager("billing.reverseReceipt", { id, reason });
  },
  async invoice({ asManager, charge }, { id: accountId, amount: unitPrice }) {
    const lines = [{ text: "Key", unitPrice, taxRate: 1900, taxCategory: "S" as const }];
    const { id } = await charge(unitPrice, "The payer", { accountId, lines });
    return () => asManager("billing.creditInvoice", { id, reason, isMistake: true });
  },
  async run({ asManager, id: buildingId }, { amount }) {
    const plan = await asManager("billing.createPlan", {
      id: buildingId,
      name: "Fee",
      basis: "unit",
      amount,
      interval: "month",
      from: "2026-01-01",
    });
    const { id } = await asManager("billing.createRun", {
      id: plan.id,
      period: "2026-03",
    });
    await asManager("billing.issueRun", { id });
    return () => asManager("billing.creditRun", { id, reason });
  },
  async statement({ asManager, upload, invoice }, input) {
    const entry: Entry = { amount: (input.amount / 100).toFixed(2), day: input.day };
    const { id } = await upload([
      { ...entry, name: "Ann Able", text: invoice.reference ?? "" },
      { ...entry, name: "Water works", direction: "DBIT" },
    ]);
    return () => asManager("billing.withdrawStatement", { id, reason });
  },
  async match({ asManager, waiting: id }, { id: accountId }) {
    await asManager("billing.assignTransfer", { id, parts: [{ accountId, amount: 70 }] });
    return () => asManager("billing.releaseTransfer", { id });
  },
  async debit({ asManager, spent: id, bob: accountId }) {
    await asManager("billing.assignTransfer", { id, parts: [{ accountId, amount: 30 }] });
    return async () => {
      await asManager("billing.releaseTransfer", { id });
      await asManager("billing.ignoreTransfer", { id });
    };
  },
} satisfies Record<string, (building: Building, input: StepInput) => Promise<Undo>>;
const KINDS = Object.keys(STEPS) as (keyof typeof STEPS)[];

const findPostings = ({ id: buildingId }: Building): Promise<PostingDoc[]> =>
  billing.db
    .collection<PostingDoc>(POSTINGS)
    .find({ buildingId })
    .sort({ _id: 1 })
    .toArray();

/**
 * Returns each ledger account's balance on the first open day, its change on each later day, and the total that the
 * payers owe.
 */
async function readBooks(building: Building, firstOpenDay: string) {
  const { id } = building;
  const payers = await accounts(billing.db).find({ buildingId: id }).toArray();
  const names = new Map(payers.map((payer) => [getReceivableAccount(payer), payer.name]));
  const sums = new Map<string, number>();
  for (const { account, day: on = "", amount } of await findPostings(building)) {
    const key = `${on < firstOpenDay ? firstOpenDay : on} ${names.get(account) ?? account.replace(id, "")}`;
    sums.set(key, (sums.get(key) ?? 0) + amount);
  }
  const { totals } = await building.asManager("billing.listDebtors", { id });
  return {
    days: Object.fromEntries([...sums].filter(([, sum]) => sum !== 0)),
    owed: totals.map(({ open, credit, prepaid }) => ({ open, credit, prepaid })),
  };
}

const stepInputs = fc.record({
  payer: fc.constantFrom("ann", "bob"),
  daysAgo: fc.nat(30),
  amount: fc.integer({ min: 1, max: 2_000 }),
});
const rounds = fc.record({
  wrong: stepInputs,
  right: stepInputs,
  meanwhile: fc.constantFrom("cash", "repayment", "receipt", "invoice", "statement"),
  daysUntilNoticed: fc.integer({ min: 1, max: 20 }),
  closes: fc.constantFrom(false, false, false, true),
});
const onePerKind = { minLength: KINDS.length, maxLength: KINDS.length };

it(
  "undoing a mistake restores the ledger balances of every day in the open period, and changes no closed period",
  async () => {
    const property = fc.property(
      fc.shuffledSubarray(KINDS, onePerKind),
      fc.array(rounds, onePerKind),
      async (kinds, history) => {
        const [careless, careful] = [await openBuilding(), await openBuilding()];
        let firstOpenDay = "";
        const readClosed = async () =>
          (await findPostings(careless)).filter(
            (posting) => (posting.day ?? "") < firstOpenDay,
          );
        for (const [index, { wrong, right, ...round }] of history.entries()) {
          const kind = kinds[index] ?? "cash";
          // The cents differ, so that the service does not treat two steps as the same payment.
          const toInput = (building: Building, input: typeof wrong): StepInput => ({
            id: building[input.payer],
            day: day(-input.daysAgo),
            amount: input.amount * 100 + 2 * index + Number(input === wrong),
          });
          const undo = await STEPS[kind](careless, toInput(careless, wrong));
          await billing.clock.advance(round.daysUntilNoticed * DAY_MS);
          for (const building of [careless, careful]) {
            await STEPS[round.meanwhile](building, toInput(building, right));
            if (!round.closes) continue;
            await building.asManager("billing.closePeriod", {
              id: building.id,
              until: day(-5),
            });
            firstOpenDay = day(-4);
          }
          const closed = await readClosed();
          await undo();
          expect({ kind, ...(await readBooks(careless, firstOpenDay)) }).toEqual({
            kind,
            ...(await readBooks(careful, firstOpenDay)),
          });
          expect(await readClosed()).toEqual(closed);
        }
      },
    );
    await fc.assert(property, {
      numRuns: RUNS,
      endOnFailure: true,
      noDefaultPlugins: true,
      plugins: [fc.defaultReporter({ includeErrorInReport: true })],
    });
  },
  RUNS * 90_000,
);
