/**
 * Tests returned payments for bookings and jobs, which are paid before they are invoiced. The payer must owe the amount
 * only once, whenever the return arrives.
 */
import { afterEach, describe, expect, it } from "@jest/globals";
import { expectBooksToBalance } from "#harness/court";
import { buildWorkSlot, Market } from "#harness/market";
import type { Body, Person } from "#harness/product";
import { setUpProviderMoney } from "../../support/fixtures/provider-money.ts";

const fixture = await setUpProviderMoney();
const { clock, world, till, rest, sandbox, house, admin, manager, ann } = fixture;
const { get, quiet, askToPay, atProvider, press } = fixture;
const court = await house.newCourt();
afterEach(() => expectBooksToBalance(world, rest, admin));

const findInvoice = async (subjectId: string): Promise<Body> =>
  (await get(`/invoices?kind=invoice&subjectId=${subjectId}`)).items[0];
const findAccount = async (person: Person): Promise<Body> =>
  (await get("/payer-accounts", person)).items[0];
const fetchBalance = async (person: Person): Promise<Body> =>
  (await findAccount(person)).balances[0];
const SETTLED = { balance: 0, open: 0, credit: 0 };
const bounce = (paymentId: string) => press("bounce", atProvider(paymentId).id);
async function payAgain(invoice: Body, payer: Person): Promise<string> {
  const id = await askToPay(invoice, payer);
  await till.pay(await till.confirm(payer, id));
  await quiet();
  return id;
}

describe("booking payments that the bank takes back", () => {
  it("if the payment is taken back before the invoice is created, the invoice stays unpaid", async () => {
    const booking = await house.book(ann, court, 100);
    sandbox.webhooks.held = [];
    const paymentId = await till.payFor(ann, booking.id);
    await bounce(paymentId);
    sandbox.webhooks.held = undefined;
    await rest.ok(200, rest.as(admin).post(`/ops/billing/payments/${paymentId}/look`));
    await quiet();
    const invoice = await findInvoice(booking.id);
    expect(invoice).toMatchObject({ status: "issued", rest: 1_200 });
    expect(await fetchBalance(ann)).toMatchObject({ balance: 1_200, open: 1_200 });
    await payAgain(invoice, ann);
    expect(await fetchBalance(ann)).toMatchObject(SETTLED);
  });

  it("if the booking is paid a second time and then cancelled, the second payment becomes the payer's credit", async () => {
    const { booking, paymentId } = await house.bookPaid(ann, court, 110);
    await quiet();
    await bounce(paymentId);
    const second = await payAgain(await findInvoice(booking.id), ann);
    await rest.ok(200, rest.as(ann).post(`/bookings/${booking.id}/cancel`));
    await quiet();
    expect(await findInvoice(booking.id)).toMatchObject({ status: "void", paid: 0 });
    expect(await fetchBalance(ann)).toMatchObject({ balance: -1_200, credit: 1_200 });
    await rest.ok(
      201,
      rest.as(manager).post(`/payments/${second}/refunds`, { reason: "goodwill" }),
    );
    await quiet();
    expect(await fetchBalance(ann)).toMatchObject(SETTLED);
  });
});

describe("marketplace payments that the bank takes back", () => {
  it("if the payment is taken back before the job is done, the customer owes the price once, until they pay the invoice", async () => {
    const market = new Market(till);
    const [bob, pat] = [await house.moveIn("Bob"), await rest.newPerson(admin, "Pat")];
    const { listing } = await market.provider(pat, manager, house.buildingId);
    const job = await market.booked(bob, pat, listing, buildWorkSlot(clock()));
    await bounce(job.paymentId);
    expect(await findAccount(bob)).toMatchObject({
      name: "Bob",
      balances: [{ open: 8_000 }],
    });
    await market.completed(bob, pat, job.id);
    await quiet();
    const owed = async () => [
      (await findInvoice(job.quoteId)).rest,
      (await fetchBalance(bob)).balance,
      (await fetchBalance(bob)).open,
    ];
    expect(await owed()).toEqual([8_000, 8_000, 8_000]);

    const invoice = await findInvoice(job.quoteId);
    const second = await payAgain(invoice, bob);
    expect(await owed()).toEqual([0, 0, 0]);
    await rest.ok(
      201,
      rest
        .as(manager)
        .post(`/payments/${second}/refunds`, { amount: 3_000, reason: "error" }),
    );
    await quiet();
    expect(await owed()).toEqual([3_000, 3_000, 3_000]);
    const cash = { way: "cash", day: "2025-01-01" };
    await rest.ok(201, rest.as(manager).post(`/invoices/${invoice.id}/receipts`, cash));
    expect(await owed()).toEqual([0, 0, 0]);
  });
});
