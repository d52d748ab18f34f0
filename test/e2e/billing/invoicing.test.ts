/**
 * Tests invoices through the REST API: automatic and manual invoices, visibility, payment, credit notes and reminders.
 */

import { describe, expect, it } from "@jest/globals";
import type { Body, Person } from "#harness/product";
import { download, textOfPdf } from "../../support/documents.ts";
import { HOUR, setUpInvoicing } from "../../support/fixtures/invoicing.ts";
import { newStaff } from "../../support/fixtures/product.ts";

const {
  clock,
  till,
  rest,
  admin,
  buildingId,
  unitId,
  manager,
  other,
  ann,
  bob,
  api,
  paidBooking,
  invoiceOf,
  draft,
  issue,
  until,
} = await setUpInvoicing();

describe("invoices", () => {
  it("paying a booking creates a paid invoice, available as PDF and XML and linked in an e-mail", async () => {
    const booking = await paidBooking(ann);
    const invoice = await invoiceOf(ann, booking.id);
    const journal = await rest
      .as(manager)
      .get(`/buildings/${buildingId}/journal.csv?from=2000-01-01&to=2999-01-01`);
    expect(journal.body).toMatch(
      new RegExp(`,${invoice.number},[^,]*,payment.succeeded,`),
    );
    expect(invoice).toMatchObject({
      status: "paid",
      number: expect.stringMatching(/^LIME-\d{4}-1$/),
      payerId: ann.id,
      rest: 0,
      paid: 1_200,
      total: 1_200,
      net: 1_008,
      tax: 192,
      currency: "EUR",
      buyer: { name: "Ann" },
    });
    const pdf = await download(`${api()}/invoices/${invoice.id}.pdf`, ann.token);
    expect(pdf).toMatchObject({
      status: 200,
      type: "application/pdf",
      sha256: invoice.pdf.sha256,
    });
    const text = await textOfPdf(pdf.bytes);
    for (const part of [invoice.number, "Lime Street Owners", "Ann", "Court", "12.00"])
      expect(text).toContain(part);
    const xml = await download(`${api()}/invoices/${invoice.id}.xml`, ann.token);
    expect(xml).toMatchObject({ status: 200, type: "application/xml" });
    expect(xml.bytes.toString()).toContain(`<cbc:ID>${invoice.number}</cbc:ID>`);
    const mail = await rest.whenSettled(
      async () =>
        (await rest.as(admin).get(`/ops/deliveries?to=${ann.email}`)).body.items.find(
          ({ subject }: Body) => subject.includes(invoice.number),
        ),
      "an e-mail with the invoice",
    );
    const [link = ""] = /http\S+invoices\/document\S+/.exec(mail.text) ?? [];
    const { pathname, search } = new URL(link);
    expect((await download(`${rest.url}${pathname}${search}`)).sha256).toBe(pdf.sha256);
    expect((await download(`${rest.url}${pathname}${search}x`)).status).toBe(404);
  });

  it("a refund creates a credit note, and an invoice is kept after its payer's account is deleted", async () => {
    const booking = await paidBooking(ann);
    const { id, payerId } = await invoiceOf(ann, booking.id);
    expect(payerId).toBe(ann.id);
    const { id: paymentId } = await till.paymentOf(ann, booking.id);
    const refund = { amount: 300, reason: "goodwill" };
    await rest.ok(201, rest.as(manager).post(`/payments/${paymentId}/refunds`, refund));
    const note = await rest.whenSettled(
      async () =>
        (await rest.as(ann).get(`/invoices?kind=credit_note&subjectId=${booking.id}`))
          .body.items[0],
      "a credit note",
    );
    expect(note).toMatchObject({
      total: 300,
      tax: 48,
      corrects: { id },
      number: expect.stringMatching(/^LIME-CN-/),
    });
    const after = (await rest.as(ann).get(`/invoices/${id}`)).body;
    expect(after).toMatchObject({ status: "paid", paid: 900, credited: 300, rest: 0 });
    const exported = (await rest.ok(200, rest.as(ann).get("/users/me/export"))).body
      .services.billing;
    expect(exported.invoices.map((one: Body) => one.id)).toEqual(
      expect.arrayContaining([id, note.id]),
    );
    const carl = await rest.newPerson(admin, "Carl");
    await rest.moveIn(carl, manager, unitId);
    const lines = [{ text: "Key", unitPrice: 100 }];
    const kept = await issue((await draft({ payerId: carl.id, lines })).id);
    await rest.ok(204, rest.as(carl).delete("/users/me"));
    const anonymous = await until(
      manager,
      `/invoices/${kept.id}`,
      ({ payerId }) => payerId === null,
    );
    expect(anonymous).toMatchObject({
      number: kept.number,
      buyer: { name: "Carl" },
      pdf: kept.pdf,
    });
  });

  it("only the payer, the building's managers and administrators can see an invoice", async () => {
    const { id } = await issue((await draft()).id);
    const stan = await newStaff(rest, admin, "Stan", buildingId);
    for (const path of [
      `/invoices/${id}`,
      `/invoices/${id}.pdf`,
      `/invoices/${id}.xml`,
    ]) {
      for (const person of [ann, manager, admin])
        expect((await rest.as(person).get(path)).status).toBe(200);
      for (const person of [bob, stan, other])
        expect((await rest.as(person).get(path)).status).toBe(404);
    }
    for (const person of [bob, stan, other])
      expect((await rest.as(person).get("/invoices")).body.items).toEqual([]);
    expect((await rest.as(other).get(`/invoices?buildingId=${buildingId}`)).status).toBe(
      404,
    );
    const pay = (person: Person) => rest.as(person).post(`/invoices/${id}/pay`);
    for (const person of [bob, manager]) expect((await pay(person)).status).toBe(404);
  });

  it("a draft invoice gets its number when it is issued and can't be issued twice; an unissued draft can be discarded", async () => {
    const written = await draft();
    expect(written).toMatchObject({
      status: "draft",
      number: null,
      pdf: null,
      total: 2_500,
    });
    expect((await rest.as(ann).get(`/invoices/${written.id}`)).status).toBe(404);
    const issued = await issue(written.id);
    expect(issued).toMatchObject({
      status: "issued",
      reference: expect.stringMatching(/^RF\d\dLIME/),
    });
    const again = await rest.as(manager).post(`/invoices/${written.id}/issue`);
    expect(again).toMatchObject({ status: 409, body: { code: "INVOICE_ISSUED" } });
    expect(again.body.detail).toContain(issued.number);
    const thrown = await rest.ok(
      200,
      rest.as(manager).post(`/invoices/${(await draft()).id}/discard`),
    );
    expect(thrown.body).toMatchObject({ status: "void", number: null });
  });

  it("a card payment charges the amount left after credit notes, and marks the invoice as paid", async () => {
    const { id } = await issue((await draft()).id);
    const credited = await rest
      .as(manager)
      .post(`/invoices/${id}/credit-notes`, { amount: 500, reason: "Too late" });
    expect(credited.body).toMatchObject({
      kind: "credit_note",
      total: 500,
      number: expect.stringMatching(/^LIME-CN-/),
    });
    const payment = await rest.ok(200, rest.as(ann).post(`/invoices/${id}/pay`));
    expect(payment.body).toMatchObject({
      amount: 2_000,
      subject: { type: "invoice", id },
    });
    await till.pay(await till.confirm(ann, payment.body.id));
    const paid = await until(ann, `/invoices/${id}`, ({ status }) => status === "paid");
    expect(paid).toMatchObject({ paid: 2_000, credited: 500, rest: 0 });
    expect(await rest.as(ann).post(`/invoices/${id}/pay`)).toMatchObject({
      status: 409,
      body: { code: "INVOICE_PAID" },
    });
  });

  it("recording a cash payment cancels a pending card payment, and the next card payment charges only what is still owed", async () => {
    const { id } = await issue((await draft()).id);
    const pay = async (): Promise<Body> =>
      (await rest.ok(200, rest.as(ann).post(`/invoices/${id}/pay`))).body;
    const old = await pay();
    await till.confirm(ann, old.id);
    const cash = { way: "cash", day: "2026-01-31", amount: 1_000 };
    await rest.ok(201, rest.as(manager).post(`/invoices/${id}/receipts`, cash));
    expect(await rest.as(ann).post(`/payments/${old.id}/confirm`)).toMatchObject({
      status: 409,
      body: { code: "PAYMENT_ENDED" },
    });
    await until(ann, `/payments/${old.id}`, ({ status }) => status === "cancelled");
    const atProvider = till.sandbox.book.all.find(
      ({ reference }) => reference === old.id,
    );
    expect(atProvider?.status).toBe("cancelled");
    expect(await pay()).toMatchObject({ amount: 1_500, status: "initiated" });
  });

  it("a credit note for more than the invoice has left to credit gets 409, and the message states the maximum", async () => {
    const { id } = await issue((await draft()).id);
    const credit = (amount: number) =>
      rest.as(manager).post(`/invoices/${id}/credit-notes`, { amount, reason: "Error" });
    await rest.ok(201, credit(2_000));
    const refused = await credit(501);
    expect(refused).toMatchObject({ status: 409, body: { code: "CREDIT_ABOVE_REST" } });
    expect(refused.body.detail).toContain("5.00 EUR");
    await rest.ok(
      201,
      rest.as(manager).post(`/invoices/${id}/credit-notes`, { reason: "All of it" }),
    );
    expect((await rest.as(ann).get(`/invoices/${id}`)).body).toMatchObject({
      status: "void",
      rest: 0,
    });
  });

  it("rejects invalid invoices and billing settings with specific error codes", async () => {
    const write = (body: object) =>
      rest.as(manager).post("/invoices", { buildingId, payerId: ann.id, ...body });
    const lines = [{ text: "Key", unitPrice: 100 }];
    const cases: [object, string][] = [
      [{ lines: [{ text: "Key", unitPrice: 0 }] }, "INVOICE_EMPTY"],
      [{ lines: [{ text: "Key", unitPrice: -1 }] }, "INVALID_INPUT"],
      [{ lines: [{ text: "Key", unitPrice: 1.5 }] }, "INVALID_INPUT"],
      [{ lines: [{ text: "Key", unitPrice: 100, taxRate: 0 }] }, "TAX_CATEGORY"],
      [{ lines, payerId: buildingId }, "PAYER_UNKNOWN"],
      [{ lines, payerId: undefined }, "BUYER_MISSING"],
      [{ lines, period: { from: "2026-02-01", to: "2026-01-01" } }, "PERIOD_BACKWARDS"],
      [{ lines, currency: "USD" }, "INVALID_INPUT"],
    ];
    for (const [body, code] of cases)
      expect(await write(body)).toMatchObject({ status: 422, body: { code } });
    const change = (body: object) =>
      rest.as(manager).patch(`/buildings/${buildingId}/billing`, body);
    expect(await change({ currency: "USD" })).toMatchObject({
      status: 409,
      body: { code: "CURRENCY_FIXED" },
    });
    expect(await change({ iban: "DE89370400440532013001" })).toMatchObject({
      body: { code: "IBAN_INVALID" },
    });
    expect(await change({ taxRate: 0 })).toMatchObject({
      status: 422,
      body: { code: "TAX_RATE" },
    });
  });

  it("an unpaid invoice becomes overdue automatically, and its payer gets a reminder with the configured fee", async () => {
    await rest.ok(
      200,
      rest.as(manager).patch(`/buildings/${buildingId}/billing`, {
        reminderDays: [3],
        reminderFees: [250],
      }),
    );
    const { id, number } = await issue((await draft()).id);
    const becomes = async (
      fits: (body: Body) => boolean,
      path: string,
      what: string,
    ): Promise<void> => {
      const reader = await rest.login(admin.email, admin.password);
      await rest.whenSettled(
        async () => fits((await rest.as(reader).get(path)).body),
        what,
      );
    };
    await clock.advance(16 * 24 * HOUR);
    await becomes(
      ({ status }) => status === "overdue",
      `/invoices/${id}`,
      "the invoice to be overdue",
    );
    await clock.advance(3 * 24 * HOUR);
    // Advances another minute, because the reminder is delayed until the invoice for its fee exists.
    await clock.advance(61_000);
    const isReminder = ({ subject, text }: Body) =>
      subject.includes("Reminder") && text.includes(number);
    await becomes(
      ({ items }) =>
        items.some((one: Body) => isReminder(one) && one.text.includes("fee of €2.50")),
      `/ops/deliveries?to=${ann.email}`,
      "a reminder that tells the fee",
    );
    const isFee = ({ lines, total, status }: Body) =>
      total === 250 && status === "issued" && lines[0].text.includes(number);
    await becomes(
      ({ items }) => items.some(isFee),
      `/invoices?buildingId=${buildingId}&limit=100`,
      "an invoice for the fee",
    );
  });
});
