/**
 * Tests how payer accounts interact with user accounts, card payments and bookings. Their other rules are tested in
 * test/services.
 */
import { afterEach, describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import type { Body } from "#harness/product";
import {
  disputeReserve,
  receivable,
} from "../../../services/billing/books/ledger/accounts.ts";
import { buildCardEntry } from "../../../services/billing/books/ledger/card-entries.ts";
import {
  credit,
  debit,
  postEntry,
} from "../../../services/billing/books/ledger/postings.ts";
import type { PaymentDoc } from "../../../services/billing/documents/card-payments/model.ts";
import { payments } from "../../../services/billing/documents/card-payments/repository.ts";
import { recordCardReturn } from "../../../services/billing/sources/card-settlement/payer-items.ts";
import { day, setUpPayers } from "../../support/fixtures/payers.ts";

const world = await setUpPayers({ services: ["billing", "booking"] });
const { rest, admin, till, as, db, get, post, house, rests, balanceOf } = world;
afterEach(world.checkBooks);
const cash = { way: "cash", day };

describe("linking payer accounts to users", () => {
  it("a payer who registers is linked to their payer account and its invoices, which remain if they delete their user account", async () => {
    const { path, owe, debtors, draftFees, issueFees } = await house();
    const { id: unitId } = await post(`${path}/units`, { name: "1", floor: 1 });
    const listed = {
      email: "cleo@example.com",
      name: "Cleo Owner",
      relation: "owner",
      from: "2020-01-01",
    };
    await post(`/units/${unitId}/contacts`, listed);
    await issueFees(await draftFees("2026-01"));
    const february = await draftFees("2026-02");
    await post(`${path}/payer-accounts`, {
      name: "Cleo's Cafe",
      email: "Cleo@Example.com",
    });
    await owe(300, "Cleo's Cafe");
    const namesake = await rest.newPerson(admin, "Namesake");
    await rest.ok(
      200,
      rest.as(namesake).patch("/users/me", { displayName: "Cleo Owner" }),
    );
    const cleo = await rest.newPerson(admin, "Cleo");
    for (const person of [namesake, cleo]) await rest.moveIn(person, admin, unitId);
    await issueFees(february);
    expect((await rest.as(namesake).get("/invoices")).body.items).toEqual([]);
    const own = rest.as(cleo);
    expect((await own.get("/invoices")).body.items).toHaveLength(3);
    const [invoice] = (await own.get("/invoices")).body.items;
    await till.pay(
      await till.confirm(cleo, (await own.post(`/invoices/${invoice.id}/pay`)).body.id),
    );
    await world.until(cleo, `/invoices/${invoice.id}`, ({ rest }) => rest === 0);
    const { items } = (await own.get("/payer-accounts")).body;
    expect(items).toMatchObject([
      { payerId: cleo.id, balances: [{ balance: 50_000, prepaid: 0 }] },
    ]);
    expect(
      (await as.patch(`/payer-accounts/${items[0].id}`, { payerId: namesake.id })).body
        .code,
    ).toBe("ACCOUNT_OF_OTHER_LOGIN");
    await rest.ok(204, own.delete("/users/me"));
    await rest.settled();
    expect(await get(`/payer-accounts/${items[0].id}`)).toMatchObject({
      payerId: null,
      email: null,
    });
    expect(await debtors()).toEqual(["Cleo Owner 50000"]);
  });

  it("a user who is unlinked from a payer account gets their card payments back as credit, including one in progress", async () => {
    const { path, owe } = await house();
    const { id: unitId } = await post(`${path}/units`, { name: "1", floor: 1 });
    const tom = await rest.newPerson(admin, "Tom");
    await rest.moveIn(tom, admin, unitId);
    const [first, second] = [await owe(3_000), await owe(500)];
    const account = `/payer-accounts/${first.accountId}`;
    await rest.ok(200, as.patch(account, { payerId: tom.id }));
    const begin = async ({ id }: Body) =>
      till.confirm(tom, (await rest.as(tom).post(`/invoices/${id}/pay`)).body.id);
    await till.pay(await begin(first));
    await world.until(tom, `/invoices/${first.id}`, ({ rest }) => rest === 0);
    const underWay = await begin(second);
    await post(`${account}/unlink`, { payerId: tom.id });
    await till.pay(underWay);
    await world.until(
      tom,
      "/payer-accounts",
      ({ items }) => items[0].balances[0].credit === 3_500,
    );
    expect(await balanceOf(first)).toMatchObject({ balance: 3_500, open: 3_500 });
  });
});

describe("payer credit", () => {
  it("an invoice paid both by card and in cash leaves the payer in credit, and refunding the excess creates no credit note", async () => {
    const { ann, draft, issue, until } = world;
    const invoice = await issue((await draft()).id);
    const payment = (await rest.as(ann).post(`/invoices/${invoice.id}/pay`)).body;
    const page = await till.confirm(ann, payment.id);
    const { webhooks } = till.sandbox;
    const { url } = webhooks;
    webhooks.url = "";
    await till.pay(page);
    await post(`/invoices/${invoice.id}/receipts`, cash);
    webhooks.url = url;
    await until(ann, `/payments/${payment.id}`, ({ status }) => status === "succeeded");
    expect(await balanceOf(invoice)).toMatchObject({ balance: -2_500, credit: 2_500 });
    const next = await issue((await draft()).id);
    expect(next).toMatchObject({ status: "paid", previousBalance: -2_500 });
    await post(`/payments/${payment.id}/refunds`, { reason: "duplicate" });
    await rest.settled();
    expect(await rests(invoice, next)).toEqual([0, 2_500]);
    expect((await rest.as(ann).get("/invoices?kind=credit_note")).body.items).toEqual([]);
    await post(`/invoices/${next.id}/receipts`, cash);
  });

  it("an invoice stays paid when its card payment is refunded as a duplicate, because the payer has also paid in cash", async () => {
    const { ann, draft, issue, until } = world;
    const invoice = await issue((await draft()).id);
    const payment = (await rest.as(ann).post(`/invoices/${invoice.id}/pay`)).body;
    await till.pay(await till.confirm(ann, payment.id));
    await until(ann, `/payments/${payment.id}`, ({ status }) => status === "succeeded");
    const again = { ...cash, amount: invoice.total, separate: true };
    await post(`/payer-accounts/${invoice.accountId}/receipts`, again);
    await post(`/payments/${payment.id}/refunds`, { reason: "duplicate" });
    await rest.settled();
    expect(await get(`/invoices/${invoice.id}`)).toMatchObject({
      status: "paid",
      credited: 0,
    });
    expect(await balanceOf(invoice)).toMatchObject({ balance: 0 });
  });
});

describe("card payments that the bank takes back", () => {
  it("the invoice is reopened without a credit note, and is marked as paid again if the money comes back", async () => {
    const { ann, paidBooking, invoiceOf } = world;
    const booking = await paidBooking(ann);
    const invoice = await invoiceOf(ann, booking.id);
    const payment = (await payments(db).findOne({
      "subject.id": booking.id,
    })) as PaymentDoc;
    const store = till.broker.backbone.store("billing", {
      correlationId: newId(),
      actorId: "system:test",
    });
    const returned = (amount: number) =>
      store.inTransaction(async (tx) => {
        const lines = [
          debit(receivable(payment.account), amount),
          credit(disputeReserve, amount),
        ];
        await postEntry(
          tx,
          buildCardEntry(payment, `payment.returned/${newId()}`, lines),
        );
        await recordCardReturn(tx, payment, amount);
      });
    await returned(1_300);
    expect(await get(`/invoices/${invoice.id}`)).toMatchObject({
      rest: 1_200,
      credited: 0,
    });
    expect(await balanceOf(invoice)).toMatchObject({ balance: 1_300, open: 1_300 });
    await world.checkBooks();
    await returned(-1_300);
    expect(await get(`/invoices/${invoice.id}`)).toMatchObject({ status: "paid" });
    expect(await balanceOf(invoice)).toMatchObject({ balance: 0, open: 0, credit: 0 });
  });
});
