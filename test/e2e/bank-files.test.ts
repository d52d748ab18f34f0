/** Bank files through the API: what one import books, what it says, and what the next one recognises. */
import { describe, expect, it } from "@jest/globals";
import {
  ANN,
  account,
  BOB,
  entry,
  message,
  payment,
  REVERSED,
  zip,
} from "../support/bank-files.ts";
import { IBAN } from "../support/camt.ts";
import { openHouse } from "../support/fixtures/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const { rest, manager, buildingId, broker } = await setUp(async (defer) => {
  const { rest, home, broker } = await openHouse(defer);
  const { buildingId } = home;
  const manager = rest.as(home.manager);
  await rest.settled();
  await rest.ok(
    200,
    manager.patch(`/buildings/${buildingId}/billing`, { iban: IBAN, currency: "EUR" }),
  );
  return { rest, manager, buildingId, broker };
});
const building = `/buildings/${buildingId}`;
const buyer = { name: "Ann Lee", address: "1 Lime Street" };

async function upload(file: string | Buffer) {
  const type = { "content-type": "application/octet-stream" };
  const sent = manager.call(
    "POST",
    `${building}/statements?name=a.dat`,
    Buffer.from(file),
    type,
  );
  return (await rest.ok(201, sent)).body;
}

async function owe(unitPrice: number) {
  const asked = { buildingId, buyer, lines: [{ text: "Fee", unitPrice }] };
  const { id } = (await rest.ok(201, manager.post("/invoices", asked))).body;
  return (await rest.ok(200, manager.post(`/invoices/${id}/issue`))).body;
}

describe("an import", () => {
  it("pays no invoice with what is pending, a reversal or reversed, and says what it has not booked", async () => {
    const invoice = await owe(1_000);
    const text = invoice.reference;
    const report = message(
      52,
      [
        entry(1, { text, status: "PDNG" }),
        entry(2, { text, more: REVERSED }),
        entry(3, { text }),
        entry(-3, { text, more: REVERSED }),
        entry(4, { text }),
      ],
      [account(`<IBAN>${ANN}</IBAN>`), entry(5, { text })],
    );
    const statement = await upload(zip({ "report.xml": report, "report.pdf": "%PDF" }));
    expect(statement).toMatchObject({
      transfers: 3,
      fresh: 3,
      debits: 1,
      reading: {
        pending: 1,
        reversedCredits: 1,
        otherAccounts: [ANN],
        otherFiles: ["report.pdf"],
        balanced: null,
      },
    });
    await rest.settled();
    expect((await manager.get(`/invoices/${invoice.id}`)).body.rest).toBe(600);
    expect(
      (await manager.get(`${building}/transfers?status=open`)).body.items,
    ).toMatchObject([{ amount: 200, held: "reversal" }]);
    expect(
      (await manager.get(`${building}/transfers?status=returned`)).body.items,
    ).toMatchObject([{ amount: 300, held: "reversed" }]);
  });

  const orders = [
    [52, 53, 54],
    [52, 54, 53],
    [53, 52, 54],
    [53, 54, 52],
    [54, 52, 53],
    [54, 53, 52],
  ] as const;

  it.each(orders)(
    "books the same money once from CAMT.0%i, .0%i and .0%i",
    async (...order) => {
      const day = `2026-0${order[0] - 48}-0${order[1] - 50}`;
      const parts = [
        payment({ amount: 2, iban: ANN }),
        payment({ amount: 3, iban: BOB }),
      ];
      const single = { day, iban: ANN, text: "House fee for March" };
      const told = {
        52: [
          entry(5, { day, reference: "B" }),
          entry(7, { ...single, text: "House fee" }),
        ],
        53: [
          entry(5, { day, reference: "B", text: "2 items" }),
          entry(7, single),
          entry(7, { ...single, iban: BOB }),
        ],
        54: [
          entry(5, { day, reference: "B", payments: parts }),
          entry(7, { ...single, reference: "S" }),
        ],
      };
      for (const kind of order) await upload(message(kind, told[kind]));
      const items: { day: string; amount: number }[] = (
        await manager.get(`${building}/transfers?limit=100`)
      ).body.items;
      const booked = items.filter((one) => one.day === day);
      expect(booked.reduce((sum, { amount }) => sum + amount, 0)).toBe(1_900);
    },
  );

  it("recognises what an earlier release stored, also in another message", async () => {
    const [day, text] = ["2026-08-03", "Fee"];
    const first = await upload(message(53, [entry(8, { day, text, iban: ANN })]));
    await rest.settled();
    const db = broker.backbone.database("billing");
    await db
      .collection("transfers")
      .updateMany({ day }, { $unset: { message: "", booking: "" } });
    await db
      .collection("statements")
      .updateOne({ sha256: first.sha256 }, { $unset: { reading: "" } });
    expect((await rest.ok(200, manager.get(`/statements/${first.id}`))).body).toEqual({
      ...first,
      reading: undefined,
    });
    const more = [
      entry(8, { day, text, iban: ANN }),
      entry(8, { day, text: "Key", iban: ANN }),
    ];
    expect(
      await upload(message(54, [entry(8, { day, iban: ANN, reference: "N" })])),
    ).toMatchObject({ transfers: 1, fresh: 0 });
    expect(await upload(message(53, more))).toMatchObject({ transfers: 2, fresh: 1 });
  });
});

describe("an invoice under reverse charge", () => {
  it("is refused as a draft if the buyer has only a national tax number", async () => {
    const lines = [{ text: "Roof", unitPrice: 100, taxRate: 0, taxCategory: "AE" }];
    const draft = (taxId: string) =>
      manager.post("/invoices", { buildingId, buyer: { ...buyer, taxId }, lines });
    expect((await rest.ok(422, draft("30/123/45678"))).body.code).toBe("TAX_CATEGORY");
    await rest.ok(201, draft("DE123456789"));
  });
});
