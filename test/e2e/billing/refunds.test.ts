/** Tests refunds that fail, and the refunds and credit notes that would not do what the manager expects. */
import { afterEach, describe, expect, it } from "@jest/globals";
import { expectBooksToBalance } from "#harness/court";
import { buildWorkSlot, Market } from "#harness/market";
import { invoices } from "../../../services/billing/documents/invoices/repository.ts";
import { setUpProviderMoney } from "../../support/fixtures/provider-money.ts";

const fixture = await setUpProviderMoney();
const { clock, world, till, rest, house, admin, manager, ann } = fixture;
const { get, quiet, paidInvoice, atProvider, told } = fixture;
const { buildingId } = house;
const bob = await house.moveIn("Bob");
afterEach(() => expectBooksToBalance(world, rest, admin));

async function post(path: string, body: object, person = manager) {
  const response = await rest.as(person).post(path, body);
  await quiet();
  return response.body;
}
const refund = (id: string, body: object) => post(`/payments/${id}/refunds`, body);
const listTitles = async (person, id) =>
  (await told(person, id)).map(({ title }) => title);
const listFailed = async (person, query = "") =>
  (await get(`/failed-refunds?${query}`, person)).items;
const findFigures = () => till.broker.call("billing.getOverview", { buildingId });
const findAccount = async (person) => (await get("/payer-accounts", person)).items[0];

describe("a refund of €60 that has failed", () => {
  const SIXTY = { amount: 6_000, reason: "error" };
  async function failRefund() {
    const payment = await paidInvoice();
    atProvider(payment.id).keepsRefunds = true;
    const { id: refundId } = await refund(payment.id, SIXTY);
    atProvider(payment.id).keepsRefunds = false;
    return { ...payment, refundId };
  }
  const findTotals = async ({ id, invoiceId }) => ({
    sent: atProvider(id)
      .refunds.filter(({ status }) => status === "succeeded")
      .map(({ amount }) => amount),
    credited: (await get(`/invoices/${invoiceId}`)).credited,
  });

  it("is reported to the payer and the managers, and is listed until all of it is sent", async () => {
    const { id, invoiceId, refundId } = await failRefund();
    const listMarks = async () =>
      (
        await get(`/payer-accounts/${(await findAccount(ann)).id}/statement`, ann)
      ).lines.flatMap(({ failedAmount }) => failedAmount ?? []);
    expect(await listTitles(ann, id)).toContain("Your refund of €60.00 has failed");
    expect(await listTitles(manager, id)).toEqual(["A refund of €60.00 has failed"]);
    expect(await listFailed(ann, `subjectId=${invoiceId}`)).toMatchObject([
      { id: refundId },
    ]);
    expect(await listFailed(manager, `buildingId=${buildingId}`)).toHaveLength(1);
    expect(await listFailed(manager, `payerId=${manager.id}`)).toEqual([]);
    expect(await listFailed(bob, `payerId=${ann.id}`)).toEqual([]);
    expect((await findFigures()).failedRefunds).toBe(1);
    expect(await listMarks()).toEqual([6_000]);

    await refund(id, { amount: 2_000, reason: "error", resend: true });
    expect(await listMarks()).toEqual([4_000]);
    await refund(id, { reason: "error", resend: true });
    expect([await listFailed(ann), await listMarks()]).toEqual([[], []]);
    expect((await findFigures()).failedRefunds).toBe(0);
  });

  it("blocks a new refund until the request says which is meant, and is sent again only once", async () => {
    const payment = await failRefund();
    for (const body of [
      SIXTY,
      { ...SIXTY, reason: "cancellation" },
      { reason: "goodwill" },
    ])
      expect(await refund(payment.id, body)).toMatchObject({
        code: "FAILED_REFUND_UNDECIDED",
        detail: expect.stringContaining("60.00 EUR"),
      });
    const resend = (amount) =>
      refund(payment.id, { amount, reason: "goodwill", resend: true });
    expect((await resend(6_001)).code).toBe("RESEND_TOO_HIGH");
    expect(await resend(6_000)).toMatchObject({ id: payment.refundId, reason: "error" });
    expect((await resend(6_000)).code).toBe("RESEND_TOO_HIGH");
    expect(await findTotals(payment)).toEqual({ sent: [6_000], credited: 6_000 });

    await refund(payment.id, SIXTY);
    expect(await findTotals(payment)).toEqual({ sent: [6_000, 6_000], credited: 12_000 });
  });

  it("stays failed next to an additional refund", async () => {
    const payment = await failRefund();
    await refund(payment.id, { amount: 1_000, reason: "error", resend: false });
    expect(await findTotals(payment)).toEqual({ sent: [1_000], credited: 7_000 });
    expect(await listFailed(ann, `subjectId=${payment.invoiceId}`)).toHaveLength(1);
  });

  it("is announced as a bank transfer when an operator has paid it in that way", async () => {
    const { id, refundId } = await failRefund();
    await post(`/ops/billing/refunds/${refundId}/settle`, { reason: "By bank." }, admin);
    expect((await listTitles(ann, id)).filter((title) => /refund/.test(title))).toEqual([
      "Your refund of €60.00 has failed",
      "We have refunded €60.00 by bank transfer",
    ]);
  });
});

it("a refund as a duplicate needs a confirmation for the part that no second payment covers", async () => {
  const { id, invoiceId } = await paidInvoice(10_000, house, bob);
  const cash = { way: "cash", day: "2025-01-01", amount: 400 };
  await post(`/payer-accounts/${(await findAccount(bob)).id}/receipts`, cash);
  const duplicate = { amount: 1_000, reason: "duplicate" };
  const preview = (reason) =>
    get(`/payments/${id}/refund-preview?amount=1000&reason=${reason}`);
  expect(await preview("duplicate")).toMatchObject({
    credit: 400,
    effect: { creditNote: 0, reopened: [{ id: invoiceId, rest: 600 }] },
  });
  expect((await preview("goodwill")).effect).toEqual({ creditNote: 1_000, reopened: [] });
  expect(await refund(id, duplicate)).toMatchObject({
    code: "NOT_PAID_TWICE",
    conflicts: [{ amount: 600 }],
  });
  expect((await get(`/payments/${id}`)).refundedAmount).toBe(0);
  await refund(id, { ...duplicate, reopenInvoice: true });
  expect(await get(`/invoices/${invoiceId}`)).toMatchObject({ rest: 600, credited: 0 });
});

it("the preview of a refund names the invoice that the payment's credit has paid", async () => {
  const dora = await house.moveIn("Dora");
  const { id, invoiceId } = await paidInvoice(31_000, house, dora);
  await post(`/invoices/${invoiceId}/credit-notes`, { amount: 3_000, reason: "Heating" });
  const preview = () => get(`/payments/${id}/refund-preview?amount=3000&reason=error`);
  expect(await preview()).toMatchObject({
    credit: 3_000,
    effect: { creditNote: 0, reopened: [] },
  });
  const lines = [{ text: "February", unitPrice: 31_000 }];
  const next = await post("/invoices", { buildingId, payerId: dora.id, lines });
  const { number } = await post(`/invoices/${next.id}/issue`, {});
  const { effect } = await preview();
  expect(effect).toEqual({
    creditNote: 0,
    reopened: [{ id: next.id, number, rest: 31_000 }],
  });
  await refund(id, { amount: 3_000, reason: "error" });
  expect((await get(`/invoices/${next.id}`)).rest).toBe(31_000);
});

it("a refund and a credit note of half an invoice each reverse exactly its tax", async () => {
  const lines = [{ text: "Key", unitPrice: 2_500, taxRate: 1_900, taxCategory: "S" }];
  const invoice = await post("/invoices", { buildingId, payerId: ann.id, lines });
  await post(`/invoices/${invoice.id}/issue`, {});
  const paymentId = await fixture.askToPay(invoice);
  await till.pay(await till.confirm(ann, paymentId));
  await quiet();
  await refund(paymentId, { amount: 1_250, reason: "error" });
  const note = await post(`/invoices/${invoice.id}/credit-notes`, { reason: "Lost" });
  expect([invoice.tax, note.tax]).toEqual([399, 199]);
});

describe("credit notes on what was paid in advance", () => {
  const CREDIT = { amount: 500, reason: "Overcharged" };
  const findInvoice = async (subjectId) =>
    (await get(`/invoices?kind=invoice&subjectId=${subjectId}`)).items[0];

  it("a job's invoice gets none, and one that an earlier release has credited is listed until it is refunded", async () => {
    const market = new Market(till);
    const pat = await rest.newPerson(admin, "Pat");
    const { listing } = await market.provider(pat, manager, buildingId);
    const job = await market.booked(ann, pat, listing, buildWorkSlot(clock()));
    await market.completed(ann, pat, job.id);
    await quiet();
    const { id } = await findInvoice(job.quoteId);
    expect(await post(`/invoices/${id}/credit-notes`, CREDIT)).toMatchObject({
      code: "REFUND_NEEDED",
      detail: expect.stringContaining(job.paymentId),
    });
    const listOverpaid = async () =>
      (await get(`/invoices?buildingId=${buildingId}&overpaid=true`)).items;
    await refund(job.paymentId, { amount: 1_000, reason: "error" });
    expect(await listOverpaid()).toEqual([]);

    const db = world.client.db(`${world.env.DB_PREFIX}_billing`);
    await invoices(db).updateOne({ _id: id }, { $inc: { credited: 500 } });
    expect(await listOverpaid()).toMatchObject([{ id, rest: -500 }]);
    expect((await findFigures()).overpaidInvoices).toBe(1);
    await refund(job.paymentId, { amount: 500, reason: "error" });
    expect(await listOverpaid()).toEqual([]);
    expect(await findInvoice(job.quoteId)).toMatchObject({ credited: 1_500, rest: 0 });
  });

  it("a credit note on a booking's invoice becomes credit, which a cancellation does not pay twice", async () => {
    const cleo = await house.moveIn("Cleo");
    const { booking } = await house.bookPaid(cleo, await house.newCourt(), 100);
    await quiet();
    await post(`/invoices/${(await findInvoice(booking.id)).id}/credit-notes`, CREDIT);
    expect((await findAccount(cleo)).balances).toMatchObject([
      { balance: -500, credit: 500 },
    ]);
    await post(`/bookings/${booking.id}/cancel`, {}, cleo);
    expect((await findAccount(cleo)).balances).toMatchObject([{ balance: 0, credit: 0 }]);
  });
});
