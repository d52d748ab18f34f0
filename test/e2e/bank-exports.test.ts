/** A bank's CSV export through the API: the dry run, the remembered mapping, overlaps. */
import { describe, expect, it } from "@jest/globals";
import { entry, message } from "../support/bank-files.ts";
import { IBAN } from "../support/camt.ts";
import { openHouse } from "../support/fixtures/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const { rest, manager, buildingId } = await setUp(async (defer) => {
  const { rest, home } = await openHouse(defer);
  const { buildingId } = home;
  const manager = rest.as(home.manager);
  await rest.settled();
  await rest.ok(
    200,
    manager.patch(`/buildings/${buildingId}/billing`, { iban: IBAN, currency: "EUR" }),
  );
  return { rest, manager, buildingId };
});
const building = `/buildings/${buildingId}`;

const upload = (lines: string[], query = "") =>
  manager.call(
    "POST",
    `${building}/statements?name=a.csv${query}`,
    Buffer.from(lines.join("\n")),
    {
      "content-type": "text/csv",
    },
  );
const countOf = async (what: string): Promise<number> =>
  (await rest.ok(200, manager.get(`${building}/${what}`))).body.items.length;

describe("an export with unknown headings", () => {
  const HEAD = "Wann;Wofür;Wieviel";
  const mapping = "&columns=day:Wann,text:B,amount:C";

  it("is tried without a trace, then pays an invoice, and needs its mapping only once", async () => {
    const buyer = { name: "Ann Lee", address: "1 Lime Street" };
    const asked = { buildingId, buyer, lines: [{ text: "Fee", unitPrice: 1_250 }] };
    const { id } = (await rest.ok(201, manager.post("/invoices", asked))).body;
    const { reference } = (await rest.ok(200, manager.post(`/invoices/${id}/issue`)))
      .body;
    const file = [HEAD, `02.05.2025;${reference};12,50`];

    expect(
      (await rest.ok(200, upload(file, `${mapping}&dryRun=true`))).body,
    ).toMatchObject({
      dryRun: true,
      fresh: 1,
      preview: [{ day: "2025-05-02", amount: 1_250, text: reference }],
      table: { columns: [{ readAs: "day" }, { readAs: "text" }, { readAs: "amount" }] },
    });
    expect([await countOf("statements"), await countOf("transfers")]).toEqual([0, 0]);
    const refused = (await rest.ok(422, upload(file))).body;
    expect(refused.detail).toContain("columns=day:A");
    expect(refused.table.columns[0]).toMatchObject({ samples: ["02.05.2025"] });

    const stored = (await rest.ok(201, upload(file, mapping))).body;
    expect(stored.table.columns[0]).not.toHaveProperty("samples");
    await rest.settled();
    expect((await manager.get(`/invoices/${id}`)).body.status).toBe("paid");
    const longer = await rest.ok(201, upload([...file, "03.05.2025;Key;5,00"]));
    expect(longer.body).toMatchObject({ transfers: 2, fresh: 1 });
  });

  it("is not booked again from a table with other columns", async () => {
    const again = await upload(["Datum;Betrag", "03.05.2025;5,00"]);
    expect([again.status, again.body.code]).toEqual([409, "STATEMENT_OTHER_FORM"]);
  });
});

describe("a CAMT file", () => {
  it("shows its debits in a dry run, however many credits it has", async () => {
    const credits = Array.from({ length: 21 }, (_, index) => entry(index + 1));
    const file = [message(53, [...credits, entry(-9, { text: "Gas" })])];
    const { body } = await rest.ok(200, upload(file, "&dryRun=true"));
    expect(body).toMatchObject({ fresh: 21, freshDebits: 1 });
    expect(body.preview.slice(19)).toMatchObject([
      { amount: 2_000 },
      { amount: -900, text: "Gas" },
    ]);
  });

  it("has a dry run too, and its days can't come again as CSV", async () => {
    const file = [message(53, [entry(7)])];
    const { preview } = (await rest.ok(200, upload(file, "&dryRun=true"))).body;
    expect(preview).toMatchObject([{ amount: 700 }]);
    expect((await rest.ok(201, upload(file))).body.fresh).toBe(1);
    const again = await upload(["Datum;Text;Betrag", `${preview[0].day};Fee;7,00`]);
    expect([again.status, again.body.code]).toEqual([409, "STATEMENT_OTHER_FORM"]);
  });
});
