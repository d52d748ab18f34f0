/**
 * Tests a manager's bookkeeping: manually recorded payments, undoing mistakes, the list of debtors and the journal
 * export.
 */
import { describe, expect, it } from "@jest/globals";
import { parse } from "csv-parse/sync";
import type { Body } from "#harness/product";
import { toLocalDay } from "#shared/days";
import { camt } from "../../support/camt.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, manager, ann, buildingId } = await setUp(async (defer) => {
  const { rest, admin, home } = await openHouse(defer, {}, { services: ["billing"] });
  const buildingId = home.buildingId;
  const manager = rest.as(home.manager);
  const ann = await rest.newPerson(admin, "Ann");
  await rest.moveIn(ann, home.manager, home.unitId);
  const settings = { prefix: "LIME", currency: "EUR", iban: "DE89370400440532013000" };
  await rest.settled();
  expect((await manager.patch(`/buildings/${buildingId}/billing`, settings)).status).toBe(
    200,
  );
  return { rest, manager, ann, buildingId };
});

describe("bookkeeping", () => {
  const today = toLocalDay(Date.now(), "Europe/Berlin");

  const issueInvoice = async (unitPrice: number): Promise<Body> => {
    const asked = { buildingId, payerId: ann.id, lines: [{ text: "Key", unitPrice }] };
    const { id } = (await rest.ok(201, manager.post("/invoices", asked))).body;
    return (await rest.ok(200, manager.post(`/invoices/${id}/issue`))).body;
  };
  const reload = async ({ id }: Body): Promise<Body> =>
    (await rest.ok(200, manager.get(`/invoices/${id}`))).body;
  const balance = async (account: string): Promise<number> => {
    const { lines } = (
      await rest.ok(200, manager.get(`/buildings/${buildingId}/balances`))
    ).body;
    return (
      lines.find((line: Body) => line.account.startsWith(`${account}`))?.balance ?? 0
    );
  };

  it("a manager can record partial and full manual payments of an invoice, and reverse a payment", async () => {
    const invoice = await issueInvoice(5_000);
    const path = `/invoices/${invoice.id}/receipts`;
    const part = { way: "cash", day: today, amount: 2_000, note: "At the desk." };
    const first = (await rest.ok(201, manager.post(path, part))).body;
    expect(first).toMatchObject({ ...part, status: "booked", currency: "EUR" });
    expect(await reload(invoice)).toMatchObject({ status: "partly_paid", rest: 3_000 });
    expect(await balance("cash")).toBe(2_000);

    const tooMuch = await manager.post(path, { ...part, amount: 3_001 });
    expect(tooMuch).toMatchObject({
      status: 409,
      body: {
        code: "RECEIPT_ABOVE_REST",
        detail: expect.stringContaining("Only 30.00 EUR are left"),
      },
    });
    const ahead = await manager.post(path, { ...part, day: "2199-01-01" });
    expect([ahead.status, ahead.body.code]).toEqual([422, "DAY_AHEAD"]);

    const remainder = { way: "cheque", day: today };
    expect((await rest.ok(201, manager.post(path, remainder))).body.amount).toBe(3_000);
    expect(await reload(invoice)).toMatchObject({ status: "paid", rest: 0 });
    const none = await manager.post(path, part);
    expect([none.status, none.body.code]).toEqual([409, "INVOICE_PAID"]);

    const undo = `/receipts/${first.id}/reverse`;
    const reason = { reason: "It was another flat's." };
    expect((await rest.ok(200, manager.post(undo, reason))).body.status).toBe("reversed");
    expect(await reload(invoice)).toMatchObject({ status: "partly_paid", rest: 2_000 });
    expect(await balance("cash")).toBe(0);
    const again = await manager.post(undo, reason);
    expect([again.status, again.body.code]).toEqual([409, "RECEIPT_REVERSED"]);
    const seen = (await rest.ok(200, rest.as(ann).get(path))).body.items;
    expect(seen.map(({ status }: Body) => status)).toEqual(["booked", "reversed"]);
  });

  it("when an invoice's full payment is entered several times concurrently, it is recorded only once", async () => {
    const invoice = await issueInvoice(1_000);
    const all = await Promise.all(
      Array.from({ length: 8 }, () =>
        manager.post(`/invoices/${invoice.id}/receipts`, { way: "cash", day: today }),
      ),
    );
    expect(all.filter(({ status }) => status === 201)).toHaveLength(1);
    expect(await reload(invoice)).toMatchObject({ paid: 1_000, rest: 0 });
  });

  it("a manager can detach a bank transfer from the wrong invoice and match it with the right one", async () => {
    const [wrong, right] = [await issueInvoice(700), await issueInvoice(700)];
    const file = camt([{ amount: "7.00", text: `For ${wrong.reference}` }]);
    const path = `/buildings/${buildingId}`;
    await rest.ok(
      201,
      manager.call("POST", `${path}/statements?name=a.xml`, Buffer.from(file)),
    );
    const transfer = await rest.whenSettled(
      async () =>
        (await manager.get(`${path}/transfers?status=matched`)).body.items.find(
          ({ invoiceId }: Body) => invoiceId === wrong.id,
        ),
      "the transfer to be matched",
    );
    const step = (name: string, body: object = {}) =>
      manager.post(`/transfers/${transfer.id}/${name}`, body);
    const before = await balance("receivable");
    expect((await rest.ok(200, step("release"))).body).toMatchObject({
      status: "open",
      invoiceId: null,
    });
    expect(await reload(wrong)).toMatchObject({ status: "issued", paid: 0 });
    expect(await balance("receivable")).toBe(before + 700);
    const twice = await step("release");
    expect([twice.status, twice.body.code]).toEqual([409, "TRANSFER_OPEN"]);
    await rest.ok(200, step("match", { invoiceId: right.id }));
    await rest.ok(200, step("release"));
    await rest.ok(200, step("match", { invoiceId: right.id }));
    expect(await reload(right)).toMatchObject({ status: "paid" });
    expect(await balance("receivable")).toBe(before);
  });

  it("a manager can list the debtors and export a balanced journal as CSV", async () => {
    const { items } = (
      await rest.ok(200, manager.get(`/buildings/${buildingId}/debtors`))
    ).body;
    expect(items).toMatchObject([
      { payerId: ann.id, name: "Ann", currency: "EUR", open: 2_700, invoices: 2 },
    ]);
    const journal = (span: string) =>
      manager.get(`/buildings/${buildingId}/journal.csv?${span}`);
    const { body } = await rest.ok(200, journal(`from=${today}&to=${today}`));
    const rows: Record<string, string>[] = parse(body, { columns: true, bom: true });
    const sum = (side: string) =>
      rows.reduce((all, row) => all + Math.round(Number(row[side]) * 100), 0);
    expect(sum("debit")).toBe(sum("credit"));
    expect(sum("debit")).toBeGreaterThan(0);
    expect(rows[0]).toMatchObject({
      day: today,
      document: `LIME-${today.slice(0, 4)}-1`,
      name: "Ann",
      what: "invoice.issued",
      currency: "EUR",
    });
    const backwards = await journal("from=2026-02-01&to=2026-01-01");
    expect([backwards.status, backwards.body.code]).toEqual([422, "PERIOD_BACKWARDS"]);
    expect((await rest.as(ann).get(`/buildings/${buildingId}/debtors`)).status).toBe(403);
  });

  it("rejects matching a bank transfer with an invoice in another currency", async () => {
    const invoice = await issueInvoice(900);
    const file = camt([{ amount: "9.00", text: `For ${invoice.reference}` }]);
    const inFrancs = Buffer.from(file.replaceAll("EUR", "CHF"));
    const path = `/buildings/${buildingId}`;
    await rest.ok(201, manager.call("POST", `${path}/statements?name=b.xml`, inFrancs));
    const { id } = await rest.whenSettled(
      async () => (await manager.get(`${path}/transfers?status=open`)).body.items[0],
      "the transfer to be left to the manager",
    );
    const refused = await manager.post(`/transfers/${id}/match`, {
      invoiceId: invoice.id,
    });
    expect([refused.status, refused.body.code]).toEqual([422, "CURRENCY_MISMATCH"]);
    expect(await reload(invoice)).toMatchObject({ status: "issued", paid: 0 });
  });
});
