/** Two buildings have the same history, but in one a manager makes mistakes and undoes them. MISTAKE_RUNS tries more. */
import { expect, it } from "@jest/globals";
import fc from "fast-check";
import { DAY_MS } from "#backbone/basics";
import { POSTINGS, type PostingDoc } from "../../services/billing/ledger/postings.ts";
import { getReceivableAccount } from "../../services/billing/payers/account.ts";
import { accounts } from "../../services/billing/payers/repository.ts";
import type { Entry } from "../support/camt.ts";
import { setUpBilling } from "../support/services/billing.ts";

const billing = await setUpBilling();
const { day } = billing;
const RUNS = Number(process.env.MISTAKE_RUNS ?? 2);
const reason = "A mistake";

/** Whatever happens, Ann stays in debt and Bob in credit. */
async function openWorld() {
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
  const find = (wanted: string): string =>
    items.find(({ status }) => status === wanted)?.id ?? "";
  return {
    ...house,
    invoice,
    ann: invoice.accountId ?? "",
    bob: bob.id,
    waiting: find("open"),
    spent: find("outgoing"),
  };
}
type World = Awaited<ReturnType<typeof openWorld>>;
type Undo = () => Promise<unknown>;

interface Deed {
  /** A payer account. */
  id: string;
  day: string;
  amount: number;
}

const reverse =
  ({ asManager }: World, { id }: { id: string }): Undo =>
  () =>
    asManager("billing.reverseAccountItem", { id, reason });

/** Each does something, and returns how it is undone. */
const STEPS = {
  cash: async (world, deed) =>
    reverse(
      world,
      await world.asManager("billing.createAccountReceipt", { ...deed, way: "cash" }),
    ),
  repayment: async (world, deed) =>
    reverse(
      world,
      await world.asManager("billing.createRepayment", {
        ...deed,
        id: world.bob,
        way: "cash",
      }),
    ),
  opening: async (world, deed) =>
    reverse(world, await world.asManager("billing.createOpeningBalance", deed)),
  writeOff: async (world, { amount }) =>
    reverse(
      world,
      await world.asManager("billing.createWriteOff", {
        id: world.ann,
        day: day(),
        amount,
        reason,
      }),
    ),
  async receipt({ asManager, invoice }, deed) {
    const { id } = await asManager("billing.createReceipt", {
      ...deed,
      id: invoice.id,
      way: "cash",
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
  async statement({ asManager, upload, invoice }, deed) {
    const entry: Entry = { amount: (deed.amount / 100).toFixed(2), day: deed.day };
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
} satisfies Record<string, (world: World, deed: Deed) => Promise<Undo>>;
const KINDS = Object.keys(STEPS) as (keyof typeof STEPS)[];

const findPostings = ({ id: buildingId }: World): Promise<PostingDoc[]> =>
  billing.db
    .collection<PostingDoc>(POSTINGS)
    .find({ buildingId })
    .sort({ _id: 1 })
    .toArray();

/** Every account's balance on the first open day and its change on each later one, and what the payers owe. */
async function readBooks(world: World, firstOpenDay: string) {
  const { id } = world;
  const payers = await accounts(billing.db).find({ buildingId: id }).toArray();
  const names = new Map(payers.map((one) => [getReceivableAccount(one), one.name]));
  const sums = new Map<string, number>();
  for (const { account, day: on = "", amount } of await findPostings(world)) {
    const key = `${on < firstOpenDay ? firstOpenDay : on} ${names.get(account) ?? account.replace(id, "")}`;
    sums.set(key, (sums.get(key) ?? 0) + amount);
  }
  const { totals } = await world.asManager("billing.listDebtors", { id });
  return {
    days: Object.fromEntries([...sums].filter(([, sum]) => sum !== 0)),
    owed: totals.map(({ open, credit, prepaid }) => ({ open, credit, prepaid })),
  };
}

const deeds = fc.record({
  payer: fc.constantFrom("ann", "bob"),
  daysAgo: fc.nat(30),
  amount: fc.integer({ min: 1, max: 2_000 }),
});
const rounds = fc.record({
  wrong: deeds,
  right: deeds,
  meanwhile: fc.constantFrom("cash", "repayment", "receipt", "invoice", "statement"),
  daysUntilNoticed: fc.integer({ min: 1, max: 20 }),
  closes: fc.constantFrom(false, false, false, true),
});
const each = { minLength: KINDS.length, maxLength: KINDS.length };

it(
  "leaves every open day as if a mistake and its undo had not happened, and every closed day as it was",
  async () => {
    const property = fc.asyncProperty(
      fc.shuffledSubarray(KINDS, each),
      fc.array(rounds, each),
      async (kinds, history) => {
        const [careless, careful] = [await openWorld(), await openWorld()];
        let firstOpenDay = "";
        const readClosed = async () =>
          (await findPostings(careless)).filter((one) => (one.day ?? "") < firstOpenDay);
        for (const [index, { wrong, right, ...round }] of history.entries()) {
          const kind = kinds[index] ?? "cash";
          // The cents differ, so that no two deeds are taken for the same money.
          const toDeed = (world: World, deed: typeof wrong): Deed => ({
            id: world[deed.payer],
            day: day(-deed.daysAgo),
            amount: deed.amount * 100 + 2 * index + Number(deed === wrong),
          });
          const undo = await STEPS[kind](careless, toDeed(careless, wrong));
          await billing.clock.advance(round.daysUntilNoticed * DAY_MS);
          for (const world of [careless, careful]) {
            await STEPS[round.meanwhile](world, toDeed(world, right));
            if (!round.closes) continue;
            await world.asManager("billing.closePeriod", {
              id: world.id,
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
      includeErrorInReport: true,
    });
  },
  RUNS * 90_000,
);
