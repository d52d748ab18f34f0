/** Tests importing a manager's own spreadsheets, from the upload to the stored data. */
import { describe, expect, it } from "@jest/globals";
import { IBAN } from "../../support/camt.ts";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { workbook } from "../../support/xlsx.ts";

const { rest, admin, home } = await setUp((defer) =>
  openHouse(defer, {}, { services: ["billing"] }),
);
const manager = rest.as(home.manager);
const building = `/buildings/${home.buildingId}`;
const XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

const send = async (path: string, file: string | Buffer, type = "text/csv") =>
  (
    await rest.ok(
      200,
      manager.post(`${building}/${path}`, file, { "content-type": type }),
    )
  ).body;
const items = async (path: string) =>
  (await manager.get(`${building}/${path}`)).body.items;

describe("spreadsheet import", () => {
  it.each([
    ["Objekt;Name\nZ1;Ann", "INVALID_INPUT", [null, "name"]],
    ["Wohnung;Etage\nZ1;oben", "CONTACTS_INVALID", ["unit", "floor"]],
    [
      "Wohnung;Name\nHaus A\nZ1;Ann\nHaus B\nZ1;Bob",
      "CONTACTS_INVALID",
      ["unit", "name"],
    ],
  ])(
    "a rejected file's error shows how its columns were read: %j",
    async (file, code, names) => {
      const csv = { "content-type": "text/csv" };
      const { body } = await rest.ok(422, manager.post(`${building}/import`, file, csv));
      const headings = file.split("\n")[0]?.split(";") ?? [];
      expect(body).toMatchObject({
        code,
        table: {
          columns: names.map((readAs, at) => ({ heading: headings[at], readAs })),
        },
      });
    },
  );

  it("an XLSX workbook is imported exactly as its dry run reported", async () => {
    const file = workbook({
      rows: [
        ["Eigentümerliste"],
        ["WE", "Etage", "MEA", "Vorname", "Name", "Telefon", "Rolle", "Einzug", "Saldo"],
        [
          "W 1",
          "EG",
          85.32,
          "Anna",
          "Roth",
          "030 901820",
          "Eigentümer",
          [44287, "dd.mm.yy"],
          -250,
        ],
        ["W 2", "DG", 914.68],
        ["Summe", null, 1000],
      ],
    });
    const dry = await send("import?dryRun=true&country=DE", file, XLSX);
    expect(dry).toMatchObject({
      units: { added: 2 },
      people: { added: 1 },
      shareFactor: 100,
      rejected: [],
      table: { format: "xlsx", headerLine: 2 },
      leftOut: [
        { path: "column I" },
        { path: "line 1" },
        { path: "line 5" },
        { path: "line 4, column B" },
      ],
      leftOutCount: 4,
    });
    expect(dry.table.columns.at(-1)).toMatchObject({ heading: "Saldo", readAs: null });
    expect(await items("units?q=W")).toEqual([]);
    expect(await send("import?country=DE", file, XLSX)).toEqual({
      ...dry,
      dryRun: false,
    });
    const units = await items("units?q=W");
    expect(units).toHaveLength(2);
    expect(units).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ name: "W 1", floor: 0, share: 8532 }),
        expect.objectContaining({ name: "W 2", floor: null, share: 91468 }),
      ]),
    );
    expect(await items("contacts?q=Roth")).toMatchObject([
      { name: "Anna Roth", phone: "+4930901820", relation: "owner", from: "2021-04-01" },
    ]);
  });

  it("the import uses the building's country for phone numbers, and the given charset and column mapping", async () => {
    const place = {
      name: "Kyiv",
      address: "Main Street 1",
      timeZone: "Europe/Kyiv",
      managerId: home.manager.id,
    };
    const { id } = (await rest.ok(201, rest.as(admin).post("/buildings", place))).body;
    const file = Buffer.from("Objekt;Kunde;Tel\n1;M\x9fller;050 123 45 67", "latin1");
    const path = `/buildings/${id}/import?columns=unit:Objekt,name:B`;
    await rest.ok(
      200,
      rest.as(admin).post(path, file, { "content-type": "text/csv; charset=macintosh" }),
    );
    expect(
      (await rest.as(admin).get(`/buildings/${id}/contacts`)).body.items,
    ).toMatchObject([{ name: "Müller", phone: "+380501234567" }]);
  });

  it("a dry run of a contact import reports the result and stores nothing", async () => {
    const answer = await send("contacts?dryRun=true", "email,unit\ndry@example.com,A1\n");
    expect(answer).toMatchObject({ dryRun: true, imported: 1, people: { added: 1 } });
    expect(await items("contacts?q=dry")).toEqual([]);
  });

  it("importing a corrected export updates the residency of a registered resident", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    await rest.moveIn(ann, home.manager, home.unitId);
    const mine = async () => (await rest.as(ann).get("/residencies")).body.items;
    expect(await mine()).toMatchObject([{ relation: "tenant" }]);
    const corrected = (await manager.get(`${building}/people.csv`)).body.replace(
      ",tenant,",
      ",owner,",
    );
    expect(await send("import", corrected)).toMatchObject({
      residenciesChanged: 1,
      units: { changed: 0 },
    });
    expect(await mine()).toMatchObject([{ relation: "owner" }]);
    expect(await send("import", corrected)).toMatchObject({
      residenciesChanged: 0,
      people: { added: 0, changed: 0 },
    });
  });
});

it("imports of charges and bank statements accept options as query parameters, and their errors show the parsed columns", async () => {
  await rest.ok(
    200,
    manager.patch(`${building}/billing`, { iban: IBAN, currency: "EUR" }),
  );
  await send("import", "Wohnung;Eigentümer\nC1;Cem Test");
  const due = `${new Date().getFullYear() + 1}-01-31`;
  const charges = Buffer.from(`Objekt;Text;Betrag;Fällig\nC1;Key;11,90;${due}`, "latin1");
  await send(
    "charges/import?columns=unit:Objekt&taxRate=1900&encoding=windows-1252",
    charges,
  );
  expect((await manager.get("/invoices?status=draft,issued")).body.items).toMatchObject([
    { buyer: { name: "Cem Test" }, total: 1_190, tax: 190 },
  ]);
  await rest.ok(422, manager.get("/invoices?status=issued,late"));

  const upload = (query) =>
    manager.call(
      "POST",
      `${building}/statements?name=a.csv${query}`,
      Buffer.from("Wann;Betrag;Text\n2.5.25;12,50;März", "latin1"),
      { "content-type": "text/csv; charset=windows-1252" },
    );
  const { body } = await rest.ok(422, upload(""));
  expect(body.table.columns[0]).toMatchObject({ samples: ["2.5.25"] });
  await rest.ok(200, upload("&columns=day:Wann&dryRun=true"));
  await rest.ok(201, upload("&columns=day:Wann"));
});
