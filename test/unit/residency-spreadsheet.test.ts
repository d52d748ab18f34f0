/** A house as a spreadsheet, and how people name its columns. */

import { describe, expect, it } from "@jest/globals";
import { sheetOf } from "#shared/text/spreadsheet";
import { readCsv } from "../../services/residency/contacts-csv.ts";
import { rowsOfHouse } from "../../services/residency/house-rows.ts";
import { COLUMNS } from "../../services/residency/list-rows.ts";
import { newClaim } from "../../services/residency/model.ts";
import { contact, house, now, plan, unit } from "../support/fixtures/residency-list.ts";

describe("the columns of a CSV", () => {
  it.each([
    [
      "Wohnung;Etage;Anteil;Name;E-Mail;Telefon;Einzug;Auszug",
      "A1;1;2;Ann;a@b.de;+49;x;y",
    ],
    ["name,floor,share,relation,name,phone,from,to", "A1,1,2,owner,Ann,+49,x,y"],
    ["Квартира\tПоверх\tЧастка\tІм’я\tТелефон\tЗаселення", "A1\t1\t2\tAnn\t+49\tx"],
  ])("%s", (header, line) => {
    const [row] = readCsv(`${header}\n${line}\n`, ["unit"]);
    expect(row).toMatchObject({
      place: "line 2",
      row: { unit: "A1", floor: "1", share: "2", name: "Ann", from: "x" },
    });
  });

  it("takes the first value of columns that mean the same", () => {
    const rows = readCsv(
      "Wohnung;Telefon;Handy\nA1;030 1;\nA2;;0170 2\nA3;030 3;0170 3",
      ["unit"],
    );
    expect(rows.map(({ row }) => row.phone)).toEqual(["030 1", "0170 2", "030 3"]);
  });

  it("refuses lines in which an unquoted separator has moved the cells", () => {
    const read = (list: string) => () => readCsv(list, ["unit"]);
    expect(read("unit,name\nA1,Ann,,\nA2,Smith, John\n")).toThrow(
      /^Line 3 has more cells than the first line; .* in quotes\.$/,
    );
    expect(read('unit,name\nA1,Ann,,\nA2,"Smith, John"\n')()).toHaveLength(2);
  });
});

describe("a house as a spreadsheet", () => {
  const units = [unit("u10", "A 10"), unit("u2", "A 2", { floor: 1, share: 80 })];
  const listed = [
    contact("u2", { email: "ann@example.com", name: "Ann", phone: "+4930901820" }),
    contact("u2", { email: null, name: "Bob", relation: "family", to: "2030-01-31" }),
  ];

  it("names who has joined and who is on the list, each once, and units that nobody lives in", () => {
    const joined = { status: "verified", relation: "owner", from: "2026-01-01" } as const;
    const residents = ["ann", "cleo"].map((userId) => ({
      ...newClaim(userId, userId, { _id: "u2", buildingId: "house" }, "tenant", now),
      ...joined,
    }));
    const accounts = new Map([
      ["ann", { displayName: "Annie", email: "ann@example.com" }],
      ["cleo", { displayName: "Cleo", email: null }],
    ]);
    const rows = rowsOfHouse({ units, listed, residents, accounts });
    expect(rows.map(({ unit: name, ...row }) => [name, row.name, row.phone])).toEqual([
      ["A 2", "Ann", "+4930901820"],
      ["A 2", "Cleo", undefined],
      ["A 2", "Bob", undefined],
      ["A 10", undefined, undefined],
    ]);
    expect(rows[0]).toMatchObject({ relation: "owner", from: "2026-01-01", share: 80 });
  });

  it.each(["de", "en"])("(%s) is imported again without a change", (language) => {
    const rows = rowsOfHouse({ units, listed, residents: [], accounts: new Map() });
    const sent = readCsv(sheetOf(rows, COLUMNS, language), ["unit"]);
    const {
      units: houses,
      people,
      faults,
    } = plan(
      sent.map(({ row }) => row),
      house(units, listed),
    );
    expect(faults).toEqual([]);
    expect([houses.added, houses.changed, people.added, people.changed]).toEqual([
      [],
      [],
      [],
      [],
    ]);
  });
});
