/**
 * Tests a building's bookkeeping over its first three months, each of which is closed. Ann has a user account. Sam gets
 * e-mails, and sells his flat to Bea. Paul gets letters, and never changes his standing order. The fee is 280.00 a
 * flat. Each test continues from the previous one.
 */
import { expect, it } from "@jest/globals";
import { buildOfferLines, buildWorkSlot, Market } from "#harness/market";
import { CARD } from "#harness/paying";
import type { Body } from "#harness/product";
import { PAYOUT_STATEMENT_TEXT } from "../../../cli/sandbox/funds.ts";
import { BOB as PAULS_IBAN, ANN as SAMS_IBAN } from "../../support/bank-files.ts";
import { setUpBookkeeper } from "../../support/fixtures/bookkeeper.ts";

const desk = await setUpBookkeeper("2090-01-02");
const { clock, rest, till, sandbox, house, admin, manager, ann, building } = desk;
const { on, get, send, post, issue, upload, close, balances, ledger, mailsTo } = desk;
const { askToPay, press, quiet, pdf, rowsOf } = desk;

const ACCOUNT_NUMBERS = {
  receivable: "1200",
  unallocated: "1370",
  payouts_in_transit: "1460",
  provider_clearing: "1461",
  dispute_reserve: "1462",
  cash: "1600",
  bank: "1800",
  payable: "3300",
  revenue: "4000",
  outgoing: "6300",
  fees: "6855",
  opening: "9000",
};
await send("PATCH", `${building}/billing`, {
  country: "DE",
  reminderDays: [7],
  accountNumbers: ACCOUNT_NUMBERS,
});
await send("PUT", `${building}/fee-units`, {
  units: [{ unitId: house.unitId, holders: [{ payerId: ann.id }] }],
});
const createUnit = async (name: string): Promise<string> =>
  (await post(`${building}/units`, { name })).id;
const addOwner = (unitId: string, owner: object): Promise<Body> =>
  post(`/units/${unitId}/contacts`, { relation: "owner", from: "2080-01-01", ...owner });
const [a2, a3] = [await createUnit("A2"), await createUnit("A3")];
const sam = await addOwner(a2, { name: "Sam", email: "sam@example.com" });
await addOwner(a3, { name: "Paul" });
const plan = await post(`${building}/charge-plans`, {
  name: "House fee",
  basis: "unit",
  amount: 28_000,
  interval: "month",
  dueDay: 15,
  from: "2090-01-01",
});
async function chargeFees(period: string): Promise<Body> {
  const { id: runId } = await post(`/charge-plans/${plan.id}/runs`, { period });
  return { runId, ...(await issue(runId)) };
}
/** Triggers a payout, and returns the amount that the payment provider has sent to the bank. */
async function payOut(): Promise<number> {
  await press("payOut");
  return (await get(`${building}/provider-payouts`)).items[0].amount;
}

const closedJournals: Record<string, string> = {};
const paul = { reference: "", name: "Paul", iban: PAULS_IBAN };

it("January: opening balances are entered, and fees are paid by card and bank transfer", async () => {
  for (const [payer, amount] of [
    [{ payerId: ann.id }, -3_000],
    [{ name: "Paul", unitId: a3 }, 10_000],
  ] as const) {
    const { id } = await post(`${building}/payer-accounts`, payer);
    await post(`/payer-accounts/${id}/opening-balance`, { day: "2090-01-01", amount });
  }
  const fees = await chargeFees("2090-01");
  expect([fees.Ann.rest, fees.Paul.previousBalance]).toEqual([25_000, 10_000]);
  expect(await mailsTo("sam@example.com")).toEqual([
    expect.stringContaining(fees.Sam.number),
  ]);
  const letters = await pdf(`/charge-runs/${fees.runId}/letters.pdf`);
  expect(letters).toContain("Previous balance: EUR 100.00");
  expect(letters).not.toContain("Sam");
  await till.pay(await till.confirm(ann, await askToPay(fees.Ann)));
  await quiet();
  paul.reference = fees.Paul.reference;

  await on("2090-01-10");
  await upload("camt", [
    ["2090-01-04", 28_000, paul.reference, paul],
    ["2090-01-05", 28_000, fees.Sam.reference, { name: "Sam", iban: SAMS_IBAN }],
    ["2090-01-09", -12_000, "Insurance"],
    ["2090-01-10", await payOut(), PAYOUT_STATEMENT_TEXT],
  ]);

  await on("2090-02-01");
  closedJournals["2090-01"] = await close("2090-01");
  expect(await balances()).toEqual({ Ann: 0, Sam: 0, Paul: 10_000 });
  expect(await ledger()).toEqual({
    opening: -7_000,
    revenue: -84_000,
    receivable: 10_000,
    bank: 68_750,
    fees: 250,
    outgoing: 12_000,
  });
});

it("February: the books reflect a double payment, extra charges, a repair and a returned transfer", async () => {
  const fees = await chargeFees("2090-02");
  const page = await till.confirm(ann, await askToPay(fees.Ann));
  sandbox.webhooks.held = [];
  await till.pay(page);
  await post(`/invoices/${fees.Ann.id}/receipts`, { way: "cash", day: "2090-02-01" });
  sandbox.webhooks.held = undefined;
  expect(await balances()).toMatchObject({ Ann: -28_000 });

  const sheet =
    "unit,text,amount,due\nA1,Heating,45.00,2090-02-09\nA2,Heating,60.00,2090-02-09";
  const { runId } = await post(`${building}/charges/import`, sheet, "text/csv");
  const heating = await issue(runId);
  expect(heating.Ann.status).toBe("paid");
  expect(await pdf(`/invoices/${heating.Ann.id}.pdf`)).toContain(
    "Previous balance: EUR 280.00 in your favour",
  );

  const market = new Market(till);
  const pat = await rest.newPerson(admin, "Pat");
  const { listing } = await market.provider(pat, manager, house.buildingId);
  const quote = await market.ok(
    201,
    market.request(manager, listing, { buildingId: house.buildingId }),
  );
  const offer = { lines: buildOfferLines(40_000), ...buildWorkSlot(clock()) };
  await market.ok(200, rest.as(pat).post(`/quotes/${quote.id}/offers`, offer));
  const order = { offerVersion: 1, onAccount: true };
  await market.completed(
    manager,
    pat,
    (await post(`/quotes/${quote.id}/accept`, order)).jobId,
  );

  await on("2090-02-08");
  await upload("csv", [
    ["2090-02-06", 28_000, paul.reference, paul],
    ["2090-02-07", 34_000, `${fees.Sam.reference} ${heating.Sam.number}`],
  ]);
  expect(await balances()).toEqual({ Ann: -23_500, Sam: 0, Paul: 10_000 });

  await on("2090-03-01");
  const [bill] = (await get(`${building}/job-bills`)).items;
  await upload("csv", [
    ["2090-02-10", -28_000, paul.reference, { ...paul, kind: "Storno" }],
    ["2090-02-20", -40_000, `Roof, ${bill.reference}`],
  ]);
  closedJournals["2090-02"] = await close("2090-02");
  expect(await get(`/invoices/${fees.Paul.id}`)).toMatchObject({
    status: "overdue",
    rest: 28_000,
    credited: 0,
  });
  expect(await balances()).toEqual({ Ann: -23_500, Sam: 0, Paul: 38_000 });
  expect(await ledger()).toMatchObject({ bank: 62_750, cash: 28_000, outgoing: 52_000 });
  expect((await get(`${building}/job-bills`)).items).toMatchObject([{ status: "paid" }]);
});

it("March: the books reflect a late-recorded sale, a repayment, a bounced debit and reminders", async () => {
  const fees = await chargeFees("2090-03");
  expect(fees.Ann.rest).toBe(4_500);
  const debit = await askToPay(fees.Ann);
  await till.pay(await till.confirm(ann, debit), CARD.debitBounces);
  await house.until(`/payments/${debit}`, (one) => one.returnedAmount, "to bounce");

  await send("PATCH", `/contacts/${sam.id}`, { to: "2090-02-10" });
  await addOwner(a2, { name: "Bea", email: "bea@example.com", from: "2090-02-11" });
  await post(`${building}/fee-corrections`);
  expect(await balances()).toEqual({
    Ann: 4_500,
    Sam: -18_000,
    Bea: 46_000,
    Paul: 66_000,
  });
  await post(`/payer-accounts/${fees.Sam.accountId}/repayments`, {
    way: "transfer",
    day: "2090-03-01",
  });

  await on("2090-03-24");
  const beas = (await desk.invoicesOf("status=overdue")).filter(
    ({ buyer }) => buyer.name === "Bea",
  );
  const reminder = ({ number }: Body) => `Reminder: invoice ${number} is overdue`;
  expect(beas).toHaveLength(2);
  // No reminder is sent until a bank statement has been imported that shows who has paid.
  expect(await mailsTo(ann.email)).not.toContain(reminder(fees.Ann));
  await upload("camt", [
    ["2090-02-28", -500, "Account fee"],
    ["2090-03-02", -18_000, "Your credit", { name: "Sam", iban: SAMS_IBAN }],
    ["2090-03-06", 28_000, paul.reference, paul],
    ["2090-03-23", 46_000, beas.map(({ number }) => number).join(" and ")],
    ["2090-03-24", await payOut(), PAYOUT_STATEMENT_TEXT],
  ]);

  await on("2090-04-01");
  expect(await mailsTo(ann.email)).toContain(reminder(fees.Ann));
  expect((await mailsTo("bea@example.com")).join()).not.toContain("Reminder");
  closedJournals["2090-03"] = await close("2090-03");
  expect(await balances()).toEqual({ Ann: 4_500, Sam: 0, Bea: 0, Paul: 38_000 });
  expect(await ledger()).toEqual({
    opening: -7_000,
    revenue: -262_500,
    receivable: 42_500,
    bank: 145_575,
    cash: 28_000,
    fees: 925,
    outgoing: 52_500,
  });
});

it("every journal line has an account number and a text, and no closed month's journal has changed", async () => {
  await send("PATCH", `${building}/billing`, { accountNumbers: { bank: "1810" } });
  for (const month of ["2090-01", "2090-02", "2090-03"])
    expect(await desk.journalOf(month)).toBe(closedJournals[month]);

  const rows = Object.values(closedJournals).flatMap(rowsOf);
  expect(rows.filter(({ accountNumber, text }) => !accountNumber || !text)).toEqual([]);
  const journalLines = new Set(
    rows.map(({ what, name, text }) => `${what} | ${name} | ${text}`),
  );
  expect([...journalLines]).toEqual(
    expect.arrayContaining([
      "opening.booked | Paul | Opening balance",
      "repayment.booked | Sam | Credit paid back",
      "provider.payout | sandbox | Payment provider's payout",
      expect.stringMatching(/^transfer\.returned \| Paul \| Returned payment/),
      expect.stringMatching(/^payment\.returned \| Ann \| Returned payment: House fee/),
      expect.stringMatching(/^payment\.fee \| Ann \| Payment provider's fee: House fee/),
    ]),
  );
  expect(rows.filter(({ late, account }) => late && account === "bank")).toMatchObject([
    { day: "2090-03-01", movedOn: "2090-02-28", text: "Account fee", credit: "5.00" },
  ]);
});
