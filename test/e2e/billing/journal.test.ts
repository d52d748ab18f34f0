/** Tests the bookkeeping journal: the dates and contents of its lines, and closed periods. */
import { describe, expect, it } from "@jest/globals";
import { parse } from "csv-parse/sync";
import { DAY_MS } from "#backbone/basics";
import type { Body } from "#harness/product";
import { IBAN } from "../../support/camt.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { rest, manager, buildingId, ann, unit } = await setUp(async (defer) => {
  const { rest, admin, home } = await openHouse(defer, {}, { services: ["billing"] });
  const { buildingId } = home;
  const manager = rest.as(home.manager);
  const ann = await rest.newPerson(admin, "Ann");
  await rest.moveIn(ann, home.manager, home.unitId);
  await rest.settled();
  const accountNumbers = {
    receivable: "1200",
    cash: "1600",
    tax: "3800",
    "tax:1900": "3806",
  };
  const settings = { iban: IBAN, currency: "EUR", accountNumbers };
  await rest.ok(200, manager.patch(`/buildings/${buildingId}/billing`, settings));
  const [unit] = (await manager.get(`/buildings/${buildingId}/units`)).body.items;
  return { rest, manager, buildingId, ann, unit };
});
const building = `/buildings/${buildingId}`;

const post = async (status: number, path: string, body?: object): Promise<Body> =>
  (await rest.ok(status, manager.post(path, body))).body;
const exportJournal = async (from: string, to: string): Promise<string> =>
  (await rest.ok(200, manager.get(`${building}/journal.csv?from=${from}&to=${to}`))).body;
const parseRows = (csv: string): Record<string, string>[] =>
  parse(csv, { columns: true, bom: true });
async function issueInvoice(line: object = {}): Promise<Body> {
  const lines = [{ text: "Key", unitPrice: 5_000, ...line }];
  const { id } = await post(201, "/invoices", { buildingId, payerId: ann.id, lines });
  return post(200, `/invoices/${id}/issue`);
}
const payCash = ({ id }: Body, day: string) =>
  post(201, `/invoices/${id}/receipts`, {
    way: "cash",
    day,
    amount: 1_000,
    separate: true,
  });

describe("bookkeeping journal", () => {
  it("each exported line names its document, payer, flat and configured account number", async () => {
    const plan = await post(201, `${building}/charge-plans`, {
      name: "House fee",
      basis: "unit",
      amount: 25_000,
      interval: "month",
      from: "2026-01-01",
      payer: "tenant",
    });
    const period = new Date(Date.now() + 40 * DAY_MS).toISOString().slice(0, 7);
    const run = await post(201, `/charge-plans/${plan.id}/runs`, { period });
    await manager.post(`/charge-runs/${run.id}/issue`);
    await rest.settled();
    const [fee] = (await manager.get(`/invoices?buildingId=${buildingId}`)).body.items;
    const key = await issueInvoice({ taxRate: 1_900, taxCategory: "S" });
    const note = await post(201, `/invoices/${fee.id}/credit-notes`, {
      amount: 100,
      reason: "Goodwill",
    });

    const rows = parseRows(await exportJournal("2000-01-01", "2999-01-01"));
    const owed = { name: "Ann", flat: unit.name, accountNumber: "1200", late: "" };
    expect(rows.filter(({ account }) => account === "receivable")).toMatchObject([
      { ...owed, what: "invoice.issued", document: fee.number },
      { ...owed, what: "invoice.issued", document: key.number, text: "Key" },
      { ...owed, what: "credit_note.issued", document: note.number, text: "Goodwill" },
    ]);
    expect(rows.find(({ account }) => account === "tax")?.accountNumber).toBe("3806");
  });

  it("payments are dated when the money moved, and later changes don't alter a closed month", async () => {
    const invoice = await issueInvoice();
    await payCash(invoice, "2025-01-31");
    const file = Buffer.from("Datum;Name;Text;Betrag\n30.01.2025;Carl;Thanks;7,00");
    await rest.ok(201, manager.call("POST", `${building}/statements?name=a.csv`, file));
    await rest.settled();
    const closed = await post(201, `${building}/periods`, { until: "2025-01-31" });
    expect(closed).toMatchObject({ from: null, until: "2025-01-31" });
    const january = await exportJournal("2025-01-01", "2025-01-31");
    expect(
      parseRows(january).filter(
        ({ account }) => account === "bank" || account === "cash",
      ),
    ).toMatchObject([
      { day: "2025-01-30", debit: "7.00", name: "Carl", text: "Thanks" },
      {
        day: "2025-01-31",
        debit: "10.00",
        document: invoice.number,
        accountNumber: "1600",
      },
    ]);
    const balances = async () =>
      (await manager.get(`${building}/balances?date=2025-01-31`)).body.lines;
    const before = await balances();
    expect(before).toContainEqual({
      account: `cash:${buildingId}`,
      currency: "EUR",
      balance: 1_000,
    });

    await rest.ok(
      200,
      manager.patch(`${building}/billing`, { accountNumbers: { cash: "1000" } }),
    );
    await payCash(invoice, "2025-01-15");
    await post(201, `/invoices/${invoice.id}/credit-notes`, {
      amount: 100,
      reason: "Goodwill",
    });
    await rest.ok(200, rest.as(ann).patch("/users/me", { displayName: "Ann Lee" }));
    await rest.settled();

    expect(await exportJournal("2025-01-01", "2025-01-31")).toBe(january);
    expect(await balances()).toEqual(before);
    expect(
      parseRows(await exportJournal("2025-02-01", "2025-02-28")).filter(
        ({ account }) => account === "cash",
      ),
    ).toMatchObject([
      { day: "2025-02-01", movedOn: "2025-01-15", late: "yes", accountNumber: "1000" },
    ]);
  });

  it("rejects closing a period that is already closed or has not ended yet", async () => {
    const close = async (status: number, until: string) =>
      post(status, `${building}/periods`, { until });
    expect((await close(409, "2025-01-31")).code).toBe("PERIOD_CLOSED");
    expect((await close(422, "2999-01-01")).code).toBe("PERIOD_NOT_OVER");
    await close(201, "2025-02-28");
    expect((await manager.get(`${building}/periods`)).body.items).toMatchObject([
      { from: "2025-02-01", until: "2025-02-28" },
      { from: null, until: "2025-01-31" },
    ]);
  });

  it("rejects an account number for an unknown ledger account", async () => {
    const accountNumbers = { "Bank account": "1800" };
    await rest.ok(422, manager.patch(`${building}/billing`, { accountNumbers }));
    const connected = { accountNumbers: { "provider_clearing:connected": "1461" } };
    await rest.ok(200, manager.patch(`${building}/billing`, connected));
  });
});
