/** Payer accounts through the API: whose they are, what credit does, and what the statement of account says. */
import { afterEach, describe, expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { accountFaults, readAccounts } from "../../proof/world/payer-accounts.ts";
import type { Body } from "../../proof/world/product.ts";
import type { PaymentDoc } from "../../services/billing/card-payments/model.ts";
import { payments } from "../../services/billing/card-payments/repository.ts";
import { returnCard } from "../../services/billing/card-settlement/payer-items.ts";
import { disputeReserve, receivable } from "../../services/billing/ledger/accounts.ts";
import { entryOf } from "../../services/billing/ledger/card-entries.ts";
import { credit, debit, postEntry } from "../../services/billing/ledger/postings.ts";
import { ANN } from "../support/bank-files.ts";
import { download, textOfPdf } from "../support/documents.ts";
import { day, setUpPayers } from "../support/fixtures/payers.ts";

const world = await setUpPayers();
const { rest, admin, till, as, db, get, post, refusal, house, rests, balanceOf } = world;
afterEach(world.checkBooks);
const cash = { way: "cash", day };

describe("an account", () => {
  it("is not inherited by the buyer of a flat, and two of one payer can be merged", async () => {
    const { path, debtors, draftFees, issueFees } = await house();
    const flat = async (name: string) =>
      (await post(`${path}/units`, { name, floor: 1 })).id;
    const holders = [
      { name: "Sam Seller", to: "2026-01-31" },
      { name: "Bea Buyer", from: "2026-02-01" },
    ];
    const units = [
      { unitId: await flat("1"), holders },
      { unitId: await flat("2"), holders: [{ name: "bea buyer", from: "2026-02-01" }] },
    ];
    await rest.ok(200, as.call("PUT", `${path}/fee-units`, { units }));
    for (const period of ["2026-01", "2026-02", "2026-03"])
      await issueFees(await draftFees(period));
    expect(await debtors()).toEqual([
      "Bea Buyer 50000",
      "bea buyer 50000",
      "Sam Seller 25000",
    ]);
    const [second, first] = (await get(`${path}/payer-accounts?q=BUYER elm`)).items;
    await post(`/payer-accounts/${second.id}/receipts`, { ...cash, amount: 60_000 });
    const merge = `/payer-accounts/${first.id}/merge`;
    expect(await refusal(merge, { accountId: first.id })).toBe("ACCOUNT_SAME");
    expect((await post(merge, { accountId: second.id })).balances).toMatchObject([
      { balance: 40_000, credit: 0 },
    ]);
    await issueFees(await draftFees("2026-04"));
    expect(await debtors()).toEqual(["bea buyer 90000", "Sam Seller 25000"]);
  });

  it("survives a change of name and address, and is found by them", async () => {
    const { path, owe } = await house();
    const { accountId } = await owe(100);
    const patch = (body: object) => as.patch(`/payer-accounts/${accountId}`, body);
    expect((await patch({ ibans: ["DE00"] })).body.code).toBe("IBAN_INVALID");
    expect((await patch({ payerId: world.bob.id })).body.code).toBe("PAYER_UNKNOWN");
    await rest.ok(
      200,
      patch({ name: "Ida Größe", address: "2 Oak Street", ibans: [ANN] }),
    );
    expect(await owe(100, "", { buyer: undefined, accountId })).toMatchObject({
      buyer: { name: "Ida Größe", address: "2 Oak Street" },
      previousBalance: 100,
    });
    for (const name of ["Ida Test", "Ida Größe"])
      expect((await owe(100, name)).accountId).toBe(accountId);
    await owe(100, "Otto Other");
    for (const q of ["grosse", ANN.slice(8), "$name"])
      expect((await get(`${path}/payer-accounts?q=${q}`)).items).toHaveLength(
        q === "$name" ? 0 : 1,
      );
    expect((await get(`${path}/payer-accounts?has=credit`)).items).toEqual([]);
    expect((await get(`/invoices?accountId=${accountId}`)).items).toHaveLength(4);
  });

  it("goes to the payer who joins, with earlier invoices and drafts, and outlives their login", async () => {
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

  it("is only suggested for a tenant who has typed the owner's name", async () => {
    const { path } = await house();
    const { id: unitId } = await post(`${path}/units`, { name: "1", floor: 1 });
    await post(`/units/${unitId}/contacts`, { name: "Nora", relation: "owner" });
    const { id: accountId } = await post(`${path}/payer-accounts`, {
      name: "Nora",
      unitId,
    });
    const tenant = await rest.newPerson(admin, "Nora");
    await rest.moveIn(tenant, admin, unitId);
    expect((await rest.as(tenant).get("/payer-accounts")).body.items).toEqual([]);
    expect((await get(`${path}/payer-links`)).items).toMatchObject([
      { status: "suggested", accountId, payerId: tenant.id },
    ]);
  });

  it("that is taken from a login keeps none of its card payments, even one under way", async () => {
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

describe("credit", () => {
  it("comes of a credit note, pays other invoices, can be moved, and is paid back", async () => {
    const { path, owe, ledger } = await house();
    const [one, two, three] = [await owe(1_000), await owe(300), await owe(400)];
    const account = `/payer-accounts/${one.accountId}`;
    await post(`/invoices/${one.id}/receipts`, cash);
    await post(`/invoices/${one.id}/credit-notes`, { amount: 300, reason: "Too much." });
    expect(await rests(one, two, three)).toEqual([0, 0, 400]);
    const [allocation] = (await get(`${account}/allocations?invoiceId=${two.id}`)).items;
    await post(`/allocations/${allocation.id}/undo`);
    expect((await get(`${path}/debtors`)).totals).toMatchObject([
      { balance: 400, open: 700, credit: 300, prepaid: 0 },
    ]);
    const allocate = (amount: number) => ({ invoiceId: three.id, amount });
    expect(await refusal(`${account}/allocations`, allocate(301))).toBe("ABOVE_CREDIT");
    await post(`${account}/allocations`, allocate(100));
    expect(await rests(one, two, three)).toEqual([0, 300, 300]);
    expect(await refusal(`${account}/repayments`, { ...cash, amount: 201 })).toBe(
      "ABOVE_CREDIT",
    );
    const all = await Promise.all(
      [1, 2, 3].map(() => as.post(`${account}/repayments`, cash)),
    );
    expect(all.map(({ status }) => status).sort()).toEqual([201, 409, 409]);
    expect(await ledger()).toEqual({ cash: 800, receivable: 600, revenue: -1_400 });
  });

  it("is left by card and cash at the same moment, and a refund of it needs no credit note", async () => {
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

  it("pays the invoice whose card payment is refunded as paid twice", async () => {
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

describe("a returned card payment", () => {
  it("reopens its invoice without a credit note, and pays it again if it comes back", async () => {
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
        await postEntry(tx, entryOf(payment, `payment.returned/${newId()}`, lines));
        await returnCard(tx, payment, amount);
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

describe("an opening balance", () => {
  it("is no revenue, is paid first, and is on the statement with its own day", async () => {
    const { path, owe, ledger } = await house();
    expect(await refusal(`${path}/payer-accounts`)).toBe("ACCOUNT_NAME_MISSING");
    const { id } = await post(`${path}/payer-accounts`, { name: "Ida Test" });
    const account = `/payer-accounts/${id}`;
    const open = (amount: number, day = "2025-12-31") =>
      [`${account}/opening-balance`, { amount, day }] as const;
    expect(await refusal(...open(0))).toBe("OPENING_BALANCE_ZERO");
    expect(await refusal(...open(1, "2199-01-01"))).toBe("DAY_AHEAD");
    await post(...open(4_000));
    expect(await refusal(...open(1))).toBe("OPENING_BALANCE_EXISTS");
    const invoice = await owe(2_500);
    await post(`${account}/receipts`, { ...cash, amount: 5_000 });
    expect([invoice.previousBalance, await rests(invoice)]).toEqual([4_000, [1_500]]);
    expect(await ledger()).toEqual({
      cash: 5_000,
      opening: -4_000,
      receivable: 1_500,
      revenue: -2_500,
    });
    expect(await get(`${account}/statement?from=2026-01-01`)).toMatchObject({
      opening: 4_000,
      lines: [
        { day, kind: "payment", amount: -5_000, balance: -1_000 },
        { kind: "invoice", number: invoice.number, text: "Fee", balance: 1_500 },
      ],
      closing: 1_500,
    });
    expect((await get(`${account}/statement?to=2026-01-01`)).lines).toMatchObject([
      { kind: "opening" },
    ]);
    const pdf = await download(
      `${world.api()}${account}/statement.pdf?language=de`,
      admin.token,
    );
    const text = await textOfPdf(pdf.bytes);
    for (const part of ["Ida Test", "Anfangssaldo", invoice.number, "Zu zahlen", "15,00"])
      expect(text).toContain(part);
  });

  it("that was entered wrongly is reversed, which reopens what it has paid", async () => {
    const { owe } = await house();
    const invoice = await owe(500);
    const account = `/payer-accounts/${invoice.accountId}`;
    const { id } = await post(`${account}/opening-balance`, { amount: -800, day });
    expect(await rests(invoice)).toEqual([0]);
    const reverse = [
      `/account-items/${id}/reverse`,
      { reason: "The wrong sign." },
    ] as const;
    await post(...reverse);
    expect(await refusal(...reverse)).toBe("RECEIPT_REVERSED");
    await post(`${account}/opening-balance`, { amount: 800, day });
    expect(await balanceOf(invoice)).toMatchObject({ balance: 1_300, overdue: 800 });
  });
});

describe("the checker of the fault runs", () => {
  it("finds a lost posting, a lost allocation and a transfer that was never booked", async () => {
    const all = await readAccounts(db);
    const faults = (changed: object): string =>
      accountFaults({ ...all, ...changed }).join();
    const postings = all.postings.filter(({ cause }) => !cause.startsWith("opening."));
    expect(faults({ postings })).toMatch(/more than the account/);
    expect(faults({ allocations: all.allocations.slice(1) })).toMatch(
      /allocations of .* are off/,
    );
    const transfers: Body[] = [
      { buildingId: "b", currency: "EUR", amount: 5, status: "open" },
    ];
    expect(faults({ transfers })).toMatch(/-5 more on bank:b/);
  });
});
