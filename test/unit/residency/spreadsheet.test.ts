/** Tests reading a resident list from a spreadsheet, and exporting one. */

import { describe, expect, it } from "@jest/globals";
import { formatCsv } from "#shared/text/spreadsheet";
import { buildJoinRequest } from "../../../services/residency/model.ts";
import { buildExportRows } from "../../../services/residency/spreadsheets/export-rows.ts";
import { COLUMNS } from "../../../services/residency/spreadsheets/list-rows.ts";
import { readList } from "../../../services/residency/spreadsheets/list-table.ts";
import {
  contact,
  house,
  now,
  plan,
  unit,
} from "../../support/fixtures/residency-list.ts";

const readRows = async (csv: string) =>
  (await readList(csv, { required: ["unit"], now }, { country: "DE" })).rows;

describe("reading a resident list from CSV", () => {
  it.each([
    [
      "Wohnung;Etage;Anteil;Name;E-Mail;Telefon;Einzug;Auszug",
      "A1;1;2;Ann;a@b.de;+49;1.4.21;y",
    ],
    ...["First day", "Erster Tag", "Перший день"].map((from) => [
      `Flat;Floor;Share;Name;${from}`,
      "A1;1;2;Ann;1.4.21",
    ]),
    ["name,floor,share,relation,name,phone,from,to", "A1,1,2,owner,Ann,+49,1.4.21,y"],
    ["Квартира\tПоверх\tЧастка\tІм’я\tТелефон\tЗаселення", "A1\t1\t2\tAnn\t+49\t1.4.21"],
  ])('recognises the headings "%s"', async (header, line) => {
    const [row] = await readRows(`${header}\n${line}\n`);
    expect(row).toMatchObject({
      place: "line 2",
      row: { unit: "A1", floor: 1, share: "2", name: "Ann", from: "2021-04-01" },
    });
  });

  it.each<[string, string[]]>([
    ["Hausverwaltung Linde GmbH", []],
    ["Linden Estates", []],
    ["______\n```", []],
    ["\nLinde & Partner\nLindenweg 5\n10115 Berlin\nTel. 030 901820", []],
    ["\nLime Ltd;1 Lime Street", []],
    ["3\nPenthouse\n\nТОВ Липа", ["3", "Penthouse"]],
    ["\nLaden links\nCarport 1", ["Laden links", "Carport 1"]],
    ["Bäckerei Korn GmbH;Carl", ["Bäckerei Korn GmbH"]],
  ])("distinguishes footer lines from the last rows of flats: %j", async (end, units) => {
    const rows = await readRows(`Wohnung;Name\n1;Ann\n2;Bob\n${end}`);
    expect(rows.map(({ row }) => row.unit)).toEqual(["1", "2", ...units]);
  });

  it("reads a line break or no-break space in a name as a space", async () => {
    const [first] = await readRows('unit,name\nWE\u00a01,"Ann \r\nvan\u202fLee"');
    expect(first?.row).toEqual({ unit: "WE 1", name: "Ann van Lee" });
  });

  it("takes the first non-empty value among equivalent columns", async () => {
    const rows = await readRows(
      "Wohnung;Telefon;Handy\nA1;030 901821;\nA2;;0170 1234562\nA3;030 901823;0170 1234563",
    );
    expect(rows.map(({ row }) => row.phone)).toEqual([
      "+4930901821",
      "+491701234562",
      "+4930901823",
    ]);
  });

  it("rejects a line in which an unquoted separator has shifted the cells", async () => {
    await expect(readRows("unit,name\nA1,Ann,,\nA2,Smith, John\n")).rejects.toThrow(
      /^Line 3 has more cells than the first line; .* in quotes\.$/,
    );
    expect(await readRows('unit,name\nA1,Ann,,\nA2,"Smith, John"\n')).toHaveLength(2);
  });

  it.each<[string, object[]]>([
    [
      "Flat,First name,Last name,Email address,Phone number\n1,Ann,Lee,a@b.de,030 901820",
      [{ name: "Ann Lee", email: "a@b.de", phone: "+4930901820" }],
    ],
    [
      "Whg.-Nr.;Vorname;Name;Rolle\n1;Anna;Roth;Eigentümer/in\n1;Bernd;Bernd Roth;Mieter",
      [
        { name: "Anna Roth", relation: "Eigentümer/in" },
        { name: "Bernd Roth", relation: "Mieter" },
      ],
    ],
    ["№ квартири;Прізвище;Ім'я\n1;Коваль;Олена", [{ name: "Олена Коваль" }]],
    [
      "Wohnung;Eigentümer;Mieter\n1;Anna Roth;Otto Blau\n1;;Leerstand",
      [
        { name: "Anna Roth", relation: "owner" },
        { name: "Otto Blau", relation: "tenant" },
        {},
      ],
    ],
    [
      "unit,email,owner,status,Email (agent)\n1,a@b.de,yes,active,c@d.de",
      [{ email: "a@b.de" }],
    ],
  ])("reads the people from %j", async (csv, people) => {
    expect((await readRows(csv)).map(({ row }) => row)).toEqual(
      people.map((person) => ({ unit: "1", ...person })),
    );
  });

  it("reports an ambiguous e-mail address in a row with both an owner and a tenant", async () => {
    const [row] = await readRows("Wohnung;Eigentümer;Mieter;E-Mail\n1;Anna;Otto;a@b.de");
    expect(row?.faults).toMatchObject({
      email: { code: "PERSON_AMBIGUOUS" },
    });
  });
});

describe("exporting a resident list", () => {
  const units = [unit("u10", "A 10"), unit("u2", "A 2", { floor: 1, share: 80 })];
  const listed = [
    contact("u2", { email: "ann@example.com", name: "Ann", phone: "+4930901820" }),
    contact("u2", { email: null, name: "Bob", relation: "family", to: "2030-01-31" }),
  ];

  it("lists each resident and contact once, and includes empty units", () => {
    const joined = { status: "verified", relation: "owner", from: "2026-01-01" } as const;
    const residents = ["ann", "cleo"].map((userId) => ({
      ...buildJoinRequest(
        userId,
        userId,
        { _id: "u2", buildingId: "house" },
        "tenant",
        now,
      ),
      ...joined,
    }));
    const accounts = new Map([
      ["ann", { displayName: "Annie", email: "ann@example.com" }],
      ["cleo", { displayName: "Cleo", email: null }],
    ]);
    const rows = buildExportRows({ units, listed, residents, accounts });
    expect(rows.map(({ unit: name, ...row }) => [name, row.name, row.phone])).toEqual([
      ["A 2", "Ann", "+4930901820"],
      ["A 2", "Cleo", undefined],
      ["A 2", "Bob", undefined],
      ["A 10", undefined, undefined],
    ]);
    expect(rows[0]).toMatchObject({ relation: "owner", from: "2026-01-01", share: 80 });
  });

  it.each(["de", "en"])(
    "reimporting an export in the language %s changes nothing",
    async (language) => {
      const rows = buildExportRows({ units, listed, residents: [], accounts: new Map() });
      const importedRows = await readRows(formatCsv(rows, COLUMNS, language));
      const {
        units: unitChanges,
        people,
        faults,
      } = plan(
        importedRows.map(({ row }) => row),
        house(units, listed),
      );
      expect(faults).toEqual([]);
      expect([
        unitChanges.added,
        unitChanges.changed,
        people.added,
        people.changed,
      ]).toEqual([[], [], [], []]);
    },
  );
});

describe("subheadings in the unit column", () => {
  const read = (lines: string) =>
    readList(`Wohnung;Name\n${lines.replaceAll(" | ", "\n")}`, {
      required: ["unit"],
      now,
    });
  const readUnitNames = async (lines: string) =>
    (await read(lines)).rows.map(({ row }) => row.unit).join();

  it.each([
    ["Haus A | Erdgeschoss | 1;Ann | 2 | 1. OG | 3;Bob | Haus B | 4;Cem", "1,2,3,4"],
    ["Ground floor | G1 | 2nd floor | 21", "G1,21"],
    ["1-й під’їзд | 1;Оля | Під'їзд 2 | 2;Іван", "1,2"],
    ["Gewerbe: | Laden;Ann", "Laden"],
  ])('skips the subheadings in "%s"', async (lines, units) =>
    expect(await readUnitNames(lines)).toBe(units),
  );

  it.each([
    "EG | 1. OG;Ann | DG | Laden;Bob",
    "EG links | EG rechts | Laden;Bob",
    "Haus 1 | Haus 2 | Haus 3",
    "1;Ann | Keller | Garage",
  ])('does not mistake vacant units for subheadings in "%s"', async (lines) =>
    expect((await read(lines)).rows).toHaveLength(lines.split(" | ").length),
  );

  it("reports skipped subheadings, and rejects a flat name that is repeated under another subheading", async () => {
    const { rows, leftOut } = await read("Haus A | 1;Ann | 1;Al | Haus B | 1;Bob");
    expect(leftOut.map(({ path }) => path)).toEqual(["line 2", "line 5"]);
    expect(rows.map(({ faults }) => faults?.unit?.message)).toEqual([
      undefined,
      undefined,
      expect.stringContaining("another subheading"),
    ]);
  });
});
