/** Tests returned payments, chargebacks and refunds, and payments that take days or are never completed. */
import { describe, expect, it, jest } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import { expectBooksToBalance } from "#harness/court";
import { CARD } from "#harness/paying";
import type { Body } from "#harness/product";
import { payments } from "../../../services/billing/documents/card-payments/repository.ts";
import { setUpProviderMoney } from "../../support/fixtures/provider-money.ts";
import { allowServerErrors } from "../../support/server-errors.ts";

const {
  world,
  till,
  rest,
  sandbox,
  house,
  admin,
  manager,
  ann,
  get,
  quiet,
  wait,
  invoice,
  askToPay,
  atProvider,
  paidInvoice,
  press,
  balances,
  told,
} = await setUpProviderMoney();
const court = await house.newCourt();

const fetchInvoiceStatus = async (invoiceId: string) =>
  (await get(`/invoices/${invoiceId}`)).status;
const creditNotes = async (subjectId: string) =>
  (await get(`/invoices?kind=credit_note&subjectId=${subjectId}`)).items;
const listNotificationTitles = async (...about: Parameters<typeof told>) =>
  (await told(...about)).map(({ title }) => title);
/** Runs `work`, and returns by how much it changed the balance of each account. */
async function measureBalanceChanges(
  accounts: string[],
  work: () => Promise<unknown>,
): Promise<number[]> {
  const before = await balances();
  await work();
  const after = await balances();
  return accounts.map((account) => after(account) - before(account));
}
const MONEY_ACCOUNTS = [
  "receivable",
  "provider_clearing:sandbox",
  "fees:sandbox",
  "dispute_reserve",
];

describe("chargebacks and bounced direct debits", () => {
  it("a bounced direct debit reopens the invoice without a credit note, and notifies payer and manager", async () => {
    const issued = await invoice();
    const id = await askToPay(issued);
    await till.pay(await till.confirm(ann, id), CARD.debitBounces);
    await house.until(
      `/payments/${id}`,
      ({ returnedAmount }) => returnedAmount === 35_000,
      "to be returned",
    );
    await quiet();
    expect([await fetchInvoiceStatus(issued.id), await creditNotes(issued.id)]).toEqual([
      "issued",
      [],
    ]);
    expect((await listNotificationTitles(ann, id)).join()).not.toContain("are refunding");
    expect(await listNotificationTitles(ann, id)).toContain(
      "Your payment of €350.00 was reversed",
    );
    expect(await told(manager, id)).toMatchObject([
      {
        title: "A resident's payment of €350.00 was reversed",
        body: expect.stringContaining("direct debit"),
      },
    ]);
    const refund = await rest
      .as(manager)
      .post(`/payments/${id}/refunds`, { reason: "error" });
    expect(refund.body.code).toBe("REFUND_TOO_HIGH");
    await till.pay(await till.confirm(ann, await askToPay(issued)));
    await house.becomes(`/invoices/${issued.id}`, "paid");
  });

  it("a lost chargeback reopens the invoice and costs a fee, and the payment is restored if the dispute is won later", async () => {
    const { id, ref, invoiceId } = await paidInvoice();
    expect(
      await measureBalanceChanges(MONEY_ACCOUNTS, () => press("chargeback", ref)),
    ).toEqual([0, -36_500, 1_500, 35_000]);
    expect(await fetchInvoiceStatus(invoiceId)).toBe("paid");
    expect(await measureBalanceChanges(MONEY_ACCOUNTS, () => press("lost", ref))).toEqual(
      [35_000, 0, 0, -35_000],
    );
    expect([await fetchInvoiceStatus(invoiceId), await creditNotes(invoiceId)]).toEqual([
      "issued",
      [],
    ]);
    expect(await measureBalanceChanges(MONEY_ACCOUNTS, () => press("won", ref))).toEqual([
      -35_000, 35_000, 0, 0,
    ]);
    expect(await fetchInvoiceStatus(invoiceId)).toBe("paid");
    expect(await get(`/payments/${id}`)).toMatchObject({
      dispute: "won",
      returnedAmount: 0,
    });
    expect(await listNotificationTitles(ann, id)).toContain(
      "Your payment of €350.00 has been reinstated",
    );
  });

  it("after a partial refund and a lost chargeback, the payer owes only the part that was not refunded", async () => {
    const { id, ref } = await paidInvoice();
    await rest.ok(
      201,
      rest
        .as(manager)
        .post(`/payments/${id}/refunds`, { amount: 10_000, reason: "goodwill" }),
    );
    await quiet();
    const lose = () => press("chargeback", ref).then(() => press("lost", ref));
    expect(await measureBalanceChanges(MONEY_ACCOUNTS, lose)).toEqual([
      25_000, -36_500, 11_500, 0,
    ]);
  });

  it("a cancelled booking is not refunded after a lost chargeback, unless the dispute is won later", async () => {
    const { booking, paymentId } = await house.bookPaid(ann, court, 100);
    const there = atProvider(paymentId);
    await quiet();
    await press("chargeback", there.id);
    await rest.ok(200, rest.as(ann).post(`/bookings/${booking.id}/cancel`));
    await quiet();
    expect(
      await measureBalanceChanges(["receivable", "refunds_pending"], () =>
        press("lost", there.id),
      ),
    ).toEqual([0, 0]);
    expect(await get(`/payments/${paymentId}`)).toMatchObject({
      refundedAmount: 1_200,
      returnedAmount: 0,
    });
    expect(there.refunds).toEqual([]);
    expect((await listNotificationTitles(ann, paymentId)).join()).not.toMatch(
      /reversed|are refunding/,
    );
    await press("won", there.id);
    expect(there.refunds).toMatchObject([{ amount: 1_200, status: "succeeded" }]);
  });

  describe("a refund of €100 that has failed", () => {
    const ACCOUNTS = ["receivable", "fees:sandbox", "refunds_pending", "dispute_reserve"];
    const listFailed = async () =>
      (await get("/ops/billing/refunds?status=failed")).items;
    async function failRefund() {
      const payment = await paidInvoice();
      const there = atProvider(payment.id);
      there.keepsRefunds = true;
      await rest.ok(
        201,
        rest
          .as(manager)
          .post(`/payments/${payment.id}/refunds`, { amount: 10_000, reason: "error" }),
      );
      await quiet();
      there.keepsRefunds = false;
      return { ...payment, there };
    }

    it("is paid by a lost chargeback, and is sent after all if the dispute is won later", async () => {
      const { ref, there } = await failRefund();
      await press("chargeback", ref);
      expect(await measureBalanceChanges(ACCOUNTS, () => press("lost", ref))).toEqual([
        25_000, 0, 10_000, -35_000,
      ]);
      expect(await listFailed()).toEqual([]);
      await press("won", ref);
      expect(there.refunds).toMatchObject([
        { status: "failed" },
        { amount: 10_000, status: "succeeded" },
      ]);
    });

    it("has a warning only while a dispute is open, and is still due after the dispute is won", async () => {
      const { ref } = await failRefund();
      const [refund] = await listFailed();
      expect(refund.warning).toBeUndefined();
      await press("chargeback", ref);
      expect(await listFailed()).toMatchObject([
        { warning: expect.stringContaining("wait for the decision") },
      ]);
      await press("won", ref);
      expect(await listFailed()).toEqual([refund]);
      await rest.ok(200, rest.as(admin).post(`/ops/billing/refunds/${refund.id}/retry`));
      await quiet();
    });

    it("is a loss after a lost chargeback if an operator has paid it by bank", async () => {
      const { ref } = await failRefund();
      const [{ id }] = await listFailed();
      await press("chargeback", ref);
      const { body } = await rest.ok(
        200,
        rest.as(admin).post(`/ops/billing/refunds/${id}/settle`, { reason: "By bank." }),
      );
      expect(body.warning).toContain("disputed");
      expect(await measureBalanceChanges(ACCOUNTS, () => press("lost", ref))).toEqual([
        25_000, 10_000, 0, -35_000,
      ]);
    });
  });

  it("a refund that fails only after a lost chargeback is no longer booked as a loss", async () => {
    const { id, ref } = await paidInvoice();
    await rest.ok(
      201,
      rest
        .as(manager)
        .post(`/payments/${id}/refunds`, { amount: 10_000, reason: "error" }),
    );
    await quiet();
    await press("chargeback", ref);
    await press("lost", ref);
    const [sent] = atProvider(id).refunds;
    const look = async () => {
      await rest.ok(200, rest.as(admin).post(`/ops/billing/payments/${id}/look`));
      await quiet();
    };
    const accounts = ["receivable", "fees:sandbox", "refunds_pending"];
    expect(await measureBalanceChanges(accounts, look)).toEqual([0, 0, 0]);
    // The payer's bank returns the refund.
    sent.status = "failed";
    const movement = { kind: "refund", amount: 10_000, fee: 0, currency: "EUR" };
    sandbox.book.funds.move({ ...movement, paymentRef: ref });
    expect(await measureBalanceChanges(accounts, look)).toEqual([0, -10_000, 0]);
  });

  it("a chargeback that began under an earlier release is booked only once when it is lost", async () => {
    const { id, ref } = await paidInvoice();
    await press("chargeback", ref);
    // Rewrites the data as an earlier release stored it: with another `cause` for the reserved amount, and without
    // `chargeback`.
    const db = world.client.db(`${world.env.DB_PREFIX}_billing`);
    const taken = sandbox.book.funds.all.findLast(({ paymentRef }) => paymentRef === ref);
    await db
      .collection("postings")
      .updateMany(
        { cause: `dispute.taken/${taken?.id}` },
        { $set: { cause: `dispute.opened/${id}` } },
      );
    await payments(db).updateOne({ _id: id }, { $unset: { chargeback: "" } });
    expect(await measureBalanceChanges(MONEY_ACCOUNTS, () => press("lost", ref))).toEqual(
      [35_000, 0, 0, -35_000],
    );
  });
});

it("a bank's inquiry moves no money and allows refunds, until it becomes a chargeback", async () => {
  const { id, ref } = await paidInvoice();
  const refund = () =>
    rest.as(manager).post(`/payments/${id}/refunds`, { amount: 100, reason: "goodwill" });
  expect(
    await measureBalanceChanges(MONEY_ACCOUNTS, () => press("inquiry", ref)),
  ).toEqual([0, 0, 0, 0]);
  await rest.ok(201, refund());
  await press("chargeback", ref);
  expect((await refund()).body.code).toBe("PAYMENT_DISPUTED");
  expect((await told(manager, id)).map(({ body }) => body)).toEqual([
    expect.stringContaining("has taken no money"),
    expect.stringContaining("has taken the money back"),
  ]);
  await press("won", ref);
});

describe("refunds made in the payment provider's dashboard", () => {
  const listRefunds = async (id: string): Promise<Body[]> =>
    (await get(`/payments/${id}/refunds`)).items;

  it("a dashboard refund is booked once, with a credit note", async () => {
    const { id, ref, invoiceId } = await paidInvoice();
    await press("refund", ref, { amount: "5000" });
    await rest.ok(200, rest.as(admin).post(`/ops/billing/payments/${id}/look`));
    await quiet();
    expect(await listRefunds(id)).toMatchObject([{ amount: 5_000, status: "succeeded" }]);
    expect(await creditNotes(invoiceId)).toMatchObject([{ total: 5_000 }]);
  });

  it("a dashboard refund takes the place of a manager's failed refund", async () => {
    const { id, ref } = await paidInvoice();
    atProvider(id).keepsRefunds = true;
    await rest.ok(
      201,
      rest.as(manager).post(`/payments/${id}/refunds`, { reason: "error" }),
    );
    await quiet();
    expect(await listRefunds(id)).toMatchObject([{ status: "failed" }]);
    atProvider(id).keepsRefunds = false;
    await press("refund", ref, { amount: "35000" });
    expect(await listRefunds(id)).toMatchObject([
      { reason: "error", status: "succeeded" },
    ]);
  });

  /**
   * Requests a refund of the amount `ours` while the provider's refund API is down, runs `during`, and ends the outage.
   * Returns three totals: the provider's refunds, billing's refunds and the credit notes.
   */
  async function refundDuringOutage(
    ours: number,
    during: (payment: Body, refund: Body) => Promise<void>,
  ) {
    const payment = await paidInvoice();
    const send = sandbox.book.refund.bind(sandbox.book);
    const outage = jest
      .spyOn(sandbox.book, "refund")
      .mockImplementation((paid, asked) => {
        if (asked.refundId && !asked.isLate)
          throw new Error("An unknown error occurred.");
        return send(paid, asked);
      });
    const asked = { amount: ours, reason: "error" };
    const { body } = await rest.ok(
      201,
      rest.as(manager).post(`/payments/${payment.id}/refunds`, asked),
    );
    await quiet();
    await during(payment, body);
    outage.mockRestore();
    await wait(120_000);
    await quiet();
    const booked = await listRefunds(payment.id);
    expect(booked.filter(({ status }) => status !== "succeeded")).toEqual([]);
    const notes = (await creditNotes(payment.invoiceId)).map(({ total }) => ({
      amount: total,
    }));
    return [atProvider(payment.id).refunds, booked, notes].map((all) =>
      all.reduce((sum, { amount }) => sum + amount, 0),
    );
  }

  it.each([
    [6_000, 2_000, 6_000],
    [6_000, 6_000, 6_000],
    [6_000, 9_000, 9_000],
    [35_000, 5_000, 35_000],
  ])(
    "while a manager's refund of %i is pending, a dashboard refund of %i is booked at once, and %i is refunded in all",
    async (ours, theirs, total) => {
      const sums = await refundDuringOutage(ours, async ({ id, ref }) => {
        await press("refund", ref, { amount: String(theirs) });
        const paid = (await listRefunds(id)).filter(
          ({ status }) => status === "succeeded",
        );
        expect(paid.reduce((sum, { amount }) => sum + amount, 0)).toBe(theirs);
      });
      expect(sums).toEqual([total, total, total]);
    },
  );

  it("a manager's pending refund is reduced by the amount of a dashboard refund, even if the webhook for that is lost", async () => {
    const sums = await refundDuringOutage(6_000, async ({ ref }) => {
      sandbox.webhooks.held = [];
      await press("refund", ref, { amount: "2000" });
      sandbox.webhooks.held = undefined;
    });
    expect(sums).toEqual([6_000, 6_000, 6_000]);
  });

  it("if a manager's delayed refund is still paid in full after a dashboard refund, both amounts are booked", async () => {
    const sums = await refundDuringOutage(6_000, async ({ id, ref }, refund) => {
      await press("refund", ref, { amount: "2000" });
      sandbox.book.refund(atProvider(id), {
        amount: 6_000,
        refundId: refund.id,
        attempt: 1,
        isLate: true,
      });
    });
    expect(sums).toEqual([8_000, 8_000, 8_000]);
  });

  it("an earlier dashboard refund that billing notices late does not reduce a manager's refund", async () => {
    const { id, ref } = await paidInvoice();
    sandbox.webhooks.held = [];
    await press("refund", ref, { amount: "2000" });
    sandbox.webhooks.held = undefined;
    await rest.ok(
      201,
      rest
        .as(manager)
        .post(`/payments/${id}/refunds`, { amount: 6_000, reason: "error" }),
    );
    await quiet();
    expect(atProvider(id).refunds).toMatchObject([{ amount: 2_000 }, { amount: 6_000 }]);
    expect((await get(`/payments/${id}`)).refundedAmount).toBe(8_000);
  });

  it("a dashboard refund whose webhook was lost is found in the provider's history the next day", async () => {
    const { id, ref } = await paidInvoice();
    sandbox.webhooks.held = [];
    await press("refund", ref, { amount: "700" });
    sandbox.webhooks.held = undefined;
    expect(await listRefunds(id)).toEqual([]);
    await wait(DAY_MS);
    expect(await listRefunds(id)).toMatchObject([{ amount: 700, status: "succeeded" }]);
  });
});

describe("making a payment", () => {
  it("a payment can be retried immediately, even if the payment provider has cached an error for its idempotency key", async () => {
    allowServerErrors(503);
    const id = await askToPay(await invoice());
    sandbox.trouble = { status: 500, isKept: true };
    expect((await rest.as(ann).post(`/payments/${id}/confirm`)).status).toBe(503);
    sandbox.trouble = {};
    const payUrl = await till.confirm(ann, id);
    expect(await till.confirm(ann, id)).toBe(payUrl);
    const send = (back: string) =>
      fetch(`${payUrl}?${new URLSearchParams({ return_url: back })}`, {
        method: "POST",
        body: new URLSearchParams({ number: CARD.good }),
        redirect: "manual",
      });
    expect((await send("javascript:1")).status).toBe(422);
    expect((await send("https://example.com/app#/paid")).headers.get("location")).toBe(
      "https://example.com/app?redirect_status=succeeded#/paid",
    );
    await house.becomes(`/payments/${id}`, "succeeded");
  });

  it("an invoice below the minimum payment amount can't be paid online, and a booking below it expires immediately", async () => {
    const small = await rest.as(ann).post(`/invoices/${(await invoice(49)).id}/pay`);
    expect(small).toMatchObject({ status: 422, body: { code: "AMOUNT_TOO_SMALL" } });
    const booking = await house.book(ann, await house.newCourt({ price: 49 }));
    await quiet();
    expect(await till.paymentOf(ann, booking.id)).toMatchObject({
      status: "cancelled",
      failure: { reason: expect.stringContaining("0.50 EUR") },
    });
    expect((await get(`/bookings/${booking.id}`)).status).toBe("expired");
  });

  it("a direct debit, which only invoices allow, is not reported as stuck while it is processing, and can fail later", async () => {
    const held = await till.paymentOf(ann, (await house.book(ann, court, 120)).id);
    expect(await till.pay(await till.confirm(ann, held.id), CARD.debit)).toBe(422);
    const id = await askToPay(await invoice());
    await till.confirm(ann, id);
    sandbox.book.process(atProvider(id));
    await quiet();
    await wait(6 * DAY_MS);
    expect((await get("/ops/billing/stuck-payments")).items).toEqual([]);
    sandbox.book.decline(atProvider(id), "The account is closed.");
    await quiet();
    expect(await get(`/payments/${id}`)).toMatchObject({
      status: "failed",
      failure: { reason: "The account is closed." },
    });
  });

  it("an abandoned payment is cancelled after two weeks", async () => {
    const id = await askToPay(await invoice());
    await till.confirm(ann, id);
    await wait(15 * DAY_MS);
    expect([(await get(`/payments/${id}`)).status, atProvider(id).status]).toEqual([
      "cancelled",
      "cancelled",
    ]);
  });
});

it("after these tests the books balance, and the clearing account equals the provider's balance", async () => {
  await expectBooksToBalance(world, rest, admin);
  expect(
    ["provider_clearing:sandbox", "refunds_pending", "dispute_reserve"].map(
      await balances(),
    ),
  ).toEqual([sandbox.book.funds.balances().get("EUR"), 0, 0]);
});

it("a payment unknown to the provider appears in the reconciliation, and an operator can cancel it", async () => {
  const id = await askToPay(await invoice());
  await till.confirm(ann, id);
  const db = world.client.db(`${world.env.DB_PREFIX}_billing`);
  await payments(db).updateOne(
    { _id: id },
    { $set: { "provider.ref": "pay_of_another_account" } },
  );
  const { checked, items } = await get("/ops/billing/reconciliation");
  expect(checked).toBeGreaterThan(10);
  expect(items).toMatchObject([{ paymentId: id, differences: [{ theirs: "unknown" }] }]);
  await rest.ok(
    200,
    rest.as(admin).post(`/ops/billing/payments/${id}/cancel`, { reason: "It is lost." }),
  );
  await house.becomes(`/payments/${id}`, "cancelled");
});

it("operators can filter refunds, webhooks and the reconciliation by building, status or date", async () => {
  const count = async (path: string) => (await get(`/ops/billing/${path}`)).items.length;
  const all = await count("refunds");
  expect(all).toBeGreaterThan(0);
  expect(
    await count(`refunds?buildingId=${house.buildingId}&from=2000-01-01&to=2999-01-01`),
  ).toBe(all);
  for (const none of [
    `refunds?buildingId=${ann.id}`,
    "refunds?to=2000-01-01",
    "webhooks?from=2999-01-01",
    "webhooks?status=received",
    "reconciliation?status=succeeded",
  ])
    expect(await count(none)).toBe(0);
  expect(await count("reconciliation?status=cancelled")).toBe(1);
});
