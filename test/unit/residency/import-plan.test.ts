/** Tests the changes that importing a manager's list of units and people would make. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { contactKey } from "../../../services/residency/contacts/contacts.ts";
import type { ImportRow } from "../../../services/residency/spreadsheets/list-rows.ts";
import { readList } from "../../../services/residency/spreadsheets/list-table.ts";
import { contact, house, plan, unit } from "../../support/fixtures/residency-list.ts";

describe("importing a resident list", () => {
  it("creates each unit once, however its name is spelled, and adds its people", () => {
    const { units, people, faults } = plan([
      {
        unit: "A 1",
        floor: "2",
        share: "120",
        name: "Ann",
        email: "Ann@Example.com",
        relation: "Eigentümerin",
      },
      {
        unit: "a1",
        name: "Bob",
        phone: "\u202a٠٠٤٩ (0)30 / 90 18 20\u202c",
        from: "1.4.2026",
        to: "2026-12-31",
      },
      { unit: "B 1" },
    ]);
    expect(faults).toEqual([]);
    expect(units.added).toMatchObject([
      { name: "A 1", floor: 2, share: 120 },
      { name: "B 1" },
    ]);
    const unitId = units.added[0]?._id;
    expect(people.added).toMatchObject([
      { unitId, name: "Ann", email: "ann@example.com", relation: "owner" },
      {
        unitId,
        name: "Bob",
        email: null,
        phone: "+4930901820",
        from: "2026-04-01",
        to: "2026-12-31",
      },
    ]);
  });

  it("updates values that differ, and keeps values that the list leaves blank", () => {
    const existing = house(
      [unit("1", "A1", { floor: 1, share: 50 })],
      [contact("1", { email: "ann@example.com", name: "Ann", phone: "+4930901820" })],
    );
    const unchangedPlan = plan(
      [{ unit: "A1", floor: "1", email: "ann@example.com", phone: "" }],
      existing,
    );
    expect([unchangedPlan.units, unchangedPlan.people]).toEqual([
      { added: [], changed: [], unchanged: 1 },
      { added: [], changed: [], unchanged: 1 },
    ]);
    const changedPlan = plan(
      [{ unit: "A1", floor: "2", email: "ann@example.com", name: "Ann Lee" }],
      existing,
    );
    expect(changedPlan.units.changed).toMatchObject([
      { floor: 2, share: 50, version: 2 },
    ]);
    expect(changedPlan.people.changed).toMatchObject([
      { name: "Ann Lee", phone: "+4930901820" },
    ]);
  });

  it("recognises an existing person when the list adds their e-mail address", () => {
    const existing = house(
      [unit("1", "A1")],
      [contact("1", { email: null, name: "Ann" })],
    );
    const { people, replaced } = plan(
      [{ unit: "A1", name: "ann", email: "ann@example.com" }],
      existing,
    );
    expect(replaced).toEqual([contactKey({ unitId: "1", email: null, name: "Ann" })]);
    expect(people.added).toMatchObject([
      { id: existing.people[0]?.id, email: "ann@example.com" },
    ]);
  });

  it.each<[string, ImportRow["row"], string, string]>([
    [
      "a blank unit",
      { name: "Ann" },
      "unit",
      "is blank: it contains no visible characters",
    ],
    [
      "007 as a number",
      { unit: "7" },
      "unit",
      "is not a unit of this building; did you mean 007?",
    ],
    [
      "a number with decimals",
      { unit: "7.0" },
      "unit",
      "is not a unit of this building; did you mean 007?",
    ],
    [
      "a floor in words",
      { unit: "A1", floor: "first" },
      "floor",
      "must be a whole number from -20 to 300",
    ],
    [
      "a share below one",
      { unit: "A1", share: "0" },
      "share",
      "must be a whole number from 1 to 100000000",
    ],
    [
      "a local number",
      { unit: "A1", name: "A", phone: "030 901820" },
      "phone",
      "country code",
    ],
    [
      "a number that there is not",
      { unit: "A1", name: "A", phone: "+49 1" },
      "phone",
      "numbering plan",
    ],
    [
      "an American day",
      { unit: "A1", name: "A", from: "04/05/2026" },
      "from",
      "must be a date",
    ],
    [
      "the 31st of June",
      { unit: "A1", name: "A", from: "2026-06-31" },
      "from",
      "must be a date",
    ],
    [
      "days turned round",
      { unit: "A1", name: "A", from: "2026-05-01", to: "2026-04-01" },
      "to",
      "is before",
    ],
    [
      "another relation",
      { unit: "A1", name: "A", relation: "cat" },
      "relation",
      "must be owner, tenant or family",
    ],
    [
      "nobody's phone",
      { unit: "A1", phone: "+4930901820" },
      "name",
      "is required without an e-mail address",
    ],
  ])(
    "reports %s with its column, and imports nothing from that row",
    (_, row, column, message) => {
      const { faults, units, people } = plan([row], house([unit("1", "007")]));
      expect(faults).toMatchObject([
        { path: `line 2, column ${column}`, message: expect.stringContaining(message) },
      ]);
      expect([...units.added, ...people.added]).toEqual([]);
    },
  );

  it("reports a row that contradicts an earlier row about the same unit", () => {
    const { faults, units } = plan([
      { unit: "A1", floor: "1" },
      { unit: "A1", floor: "2" },
      { unit: "A1" },
    ]);
    expect(faults).toMatchObject([
      { path: "line 3, column floor", message: "differs from an earlier row" },
    ]);
    expect(units.added).toMatchObject([{ floor: 1 }]);
  });

  it("if several units have equivalent names, picks the one with the exact spelling or reports the ambiguity", () => {
    const units = [unit("1", "Straße 1"), unit("2", "Gasse 2"), unit("3", "GASSE 2")];
    const resolveUnit = (name: string) => {
      const { people, faults } = plan(
        [{ unit: name, email: "Ann@Example.com" }],
        house(units),
        false,
      );
      return people.added[0]?.unitId ?? faults[0]?.message;
    };
    for (const name of ["STRASSE\u00a01", " stra\u1e9ee  1", "Stra\u00adße 1\u200b"])
      expect(resolveUnit(name)).toBe("1");
    expect(resolveUnit("GASSE 2 ")).toBe("3");
    expect(resolveUnit("gasse 2")).toBe(
      "is the name of several units in this building; rename one",
    );
    expect(resolveUnit("Gasse 3")).toBe("is not a unit of this building");
  });

  it("importing any list a second time adds and changes nothing", async () => {
    const text = fc.constantFrom(
      "",
      "A1",
      "a1",
      "B 2",
      "007",
      "7",
      "Ann",
      "ann@example.com",
      "2026-04-01",
      "3",
    );
    const row = fc.record({
      unit: text,
      floor: text,
      share: text,
      name: text,
      email: text,
      from: text,
    });
    const faultyLines = (faults: readonly { path: string }[]) =>
      new Set(faults.map(({ path }) => path.split(",")[0]));
    await fc.assert(
      fc.property(fc.array(row, { maxLength: 12 }), (rows) => {
        const first = plan(rows);
        const secondPlan = plan(rows, house(first.units.added, first.people.added));
        expect(secondPlan.units.added).toEqual([]);
        expect(secondPlan.people.added).toEqual([]);
        expect(secondPlan.units.changed).toEqual([]);
        expect(secondPlan.people.changed).toEqual([]);
        expect(secondPlan.replaced).toEqual([]);
        // A rejected row may get an additional error the second time, because a unit from a later row exists by then.
        expect(secondPlan.faults).toEqual(expect.arrayContaining(first.faults));
        expect(faultyLines(secondPlan.faults)).toEqual(faultyLines(first.faults));
      }),
    );
  });
});

describe("a name whose parts are in another order", () => {
  const listed = (...people) =>
    house(
      [unit("1", "1")],
      people.map((fields) => contact("1", { email: null, name: "Tom Left", ...fields })),
    );

  it.each(["Left, Tom", "Left,Tom", "left tom"])(
    "%j neither brings back Tom Left, nor lists him twice",
    (name) => {
      const rows = [{ unit: "1", name }];
      expect(plan(rows, listed({ to: "2026-01-31" }))).toMatchObject({
        people: { added: [], changed: [] },
        leftOut: [{ code: "PERSON_LEFT" }],
      });
      for (const email of [null, "tom@example.com"])
        expect(plan(rows, listed({ email })).people).toEqual({
          added: [],
          changed: [],
          unchanged: 1,
        });
    },
  );

  it("is a correction if the e-mail address identifies the person", () => {
    const [email, name] = ["tom@example.com", "Left, Tom"];
    const { people } = plan([{ unit: "1", name, email }], listed({ email }));
    expect(people.changed).toMatchObject([{ name }]);
  });

  it("stays another person if the unit has both names, or if a part differs", () => {
    const names = ["Li Wei", "Wei Li"];
    const { people } = plan(
      [...names, "Li, Na"].map((name) => ({ unit: "1", name })),
      listed(...names.map((name) => ({ name }))),
    );
    expect(people).toMatchObject({ added: [{ name: "Li, Na" }], unchanged: 2 });
  });
});

describe("a file with an owner and a tenant in one row", () => {
  const read = (csv: string) =>
    readList(csv, { required: ["unit"], now: new Date() }, { country: "DE" });

  it.each([
    "Wohnung;Eigentümer;E-Mail Eigentümer;Mieter;Mieter E-Mail;Wohnfläche;Aufgang;Hausgeld",
    "Wohnung;Eigentümer;E-Mail;Mieter;E-Mail;Fläche (m²);Treppenhaus;Hausgeld",
  ])(
    "imports both e-mail addresses, the area and the staircase, and reports the skipped column: %s",
    async (header) => {
      const { rows, leftOut } = await read(
        `${header}\n1;Ida;ida@example.com;Tom;tom@example.com;72,505;A;250,00`,
      );
      expect(leftOut).toMatchObject([{ path: "column H", code: "COLUMN_LEFT_OUT" }]);
      expect(plan(rows.map(({ row }) => row))).toMatchObject({
        units: { added: [{ staircase: "A" }] },
        areas: [{ area: 7_251 }],
        people: {
          added: [
            { name: "Ida", email: "ida@example.com", relation: "owner" },
            { name: "Tom", email: "tom@example.com", relation: "tenant" },
          ],
        },
      });
    },
  );
});

it.each([
  ["Size (sq ft)", ["750"], ["69.68"]],
  ["Size （sq ft）", ["750"], ["69.68"]],
  ["Size", ["750 sq ft"], [undefined]],
  ["Größe", ["3 Zi."], [undefined]],
  ["Größe (Zimmer)", ["3"], [undefined]],
  ["Größe", ["72 m²", "3 Zi.", "0"], ["72", undefined, undefined]],
  ["Größe;Fläche", ["3 Zi.;72"], ["72"]],
  ["Nutzfläche;Fläche", ["9;72"], [undefined]],
])(
  'reads the column "%s" with %j as square metres or skips it, without an error',
  async (head, cells, areas) => {
    const csv = [
      `Wohnung;${head}`,
      ...cells.map((cell, index) => `${index + 1};${cell}`),
    ];
    const { rows } = await readList(csv.join("\n"), {
      required: ["unit"],
      now: new Date(),
    });
    expect(rows.map(({ row, faults }) => [row.area, faults])).toEqual(
      areas.map((area) => [area, {}]),
    );
  },
);

describe("sale of a unit in an imported list", () => {
  const sam = {
    name: "Sam",
    email: "sam@example.com",
    phone: "+4930901820",
    relation: "owner",
  };
  const bea = {
    unit: "1",
    name: "Bea",
    email: "bea@example.com",
    relation: "owner",
    from: "2026-02-16",
  };
  const buildingWith = (...people) => house([unit("1", "1")], people);
  const listed = buildingWith(contact("1", sam));
  const joined = (status) => ({
    ...buildingWith(),
    joined: [
      {
        _id: "r",
        unitId: "1",
        userId: "sam",
        status,
        relation: "owner",
        account: { displayName: "Sam", email: sam.email },
      },
    ],
  });

  it.each([listed, joined("verified")])(
    "asks about an owner whom the list omits while it names a new one",
    (existing) => {
      const { questions, people, stays } = plan([bea], existing);
      expect(questions).toMatchObject([
        { code: "OWNER_OMITTED", values: { formerName: "Sam", name: "Bea" } },
      ]);
      expect([people.added.length, people.changed, stays]).toEqual([1, [], []]);
    },
  );

  it.each([
    ["both owners are in the file", [bea, { unit: "1", ...sam }], listed],
    [
      "the other owner has joined and is in the file",
      [bea, { unit: "1", ...sam }],
      joined("verified"),
    ],
    [
      "the seller has a last day",
      [bea],
      buildingWith(contact("1", { ...sam, to: "2026-02-15" })),
    ],
    ["the new person is a tenant", [{ ...bea, relation: "tenant" }], listed],
    [
      "the omitted person is a tenant",
      [bea],
      buildingWith(contact("1", { ...sam, relation: "tenant" })),
    ],
    [
      "the other owner has joined and is in the file without an address",
      [bea, { unit: "1", name: "Sam", relation: "owner" }],
      joined("verified"),
    ],
    [
      "the new owner left before the omitted one came",
      [{ ...bea, from: "2010-01-01", to: "2019-12-31" }],
      buildingWith(contact("1", { ...sam, from: "2020-01-01" })),
    ],
    [
      "both are known",
      [bea],
      buildingWith(
        contact("1", sam),
        contact("1", { name: "Bea", email: null, relation: "owner" }),
      ),
    ],
  ])("does not ask about a sale if %s", (_, rows, existing) => {
    expect(plan(rows, existing).questions).toEqual([]);
  });

  const sell = (row, existing = listed) =>
    plan([{ ...bea, email: sam.email, ...row }], existing, true, { isSamePerson: false });

  it.each([
    ["", null, 1],
    [sam.phone, null, 2],
    ["+4930901821", "+4930901821", 1],
  ])(
    "the buyer gets none of the seller's details, not even from the same file again: %j",
    (cell, phone, count) => {
      const { people, leftOut, replaced } = sell({ phone: cell });
      expect(people.added).toMatchObject([
        {
          name: "Bea",
          email: null,
          phone,
          predecessors: [{ name: "Sam", isConfirmed: true }],
        },
      ]);
      expect(replaced).toEqual([listed.people[0]._id]);
      expect(leftOut).toMatchObject(Array(count).fill({ code: "DETAIL_OF_PREDECESSOR" }));
      const again = plan(
        [{ ...bea, email: sam.email, phone: cell }],
        buildingWith(...people.added),
      );
      expect(again).toMatchObject({ questions: [], people: { added: [], changed: [] } });
    },
  );

  it("a repeated row does not give the buyer the seller's address", () => {
    const row = { ...bea, email: sam.email };
    const { people } = plan([row, row], listed, true, { isSamePerson: false });
    expect(people.added).toMatchObject([{ name: "Bea", email: null }]);
  });

  it.each([bea.email, sam.email])(
    "the same file keeps an address that a manager has entered since: %s",
    (email) => {
      const [{ _id, ...buyer }] = sell({}).people.added;
      const { people } = sell({}, buildingWith(contact("1", { ...buyer, email })));
      expect(people).toEqual({ added: [], changed: [], unchanged: 1 });
    },
  );

  it("the file from before the sale does not bring the seller back", () => {
    const sold = buildingWith(...sell({}).people.added);
    expect(plan([{ unit: "1", ...sam }], sold)).toMatchObject({
      people: { added: [], changed: [] },
      leftOut: [{ code: "PERSON_LEFT", values: { name: "Sam", lastDay: "2026-02-15" } }],
    });
  });

  it("a sale sets the seller's last day, and the buyer does not get the phone number that was left in the row", () => {
    const answers = new Map([[listed.people[0].id, "sold"]]);
    const rows = [{ ...bea, phone: sam.phone }];
    const { people, questions } = plan(rows, listed, true, { answers });
    expect([questions, people.changed]).toMatchObject([[], [{ to: "2026-02-15" }]]);
    expect(people.added[0].phone).toBeUndefined();
    const again = plan(rows, buildingWith(...people.added, ...people.changed));
    expect(again).toMatchObject({ questions: [], people: { added: [], changed: [] } });
  });

  it.each([
    ["is missing", { from: "" }, []],
    ["is that of the buyer's lease", {}, [contact("1", { ...bea, relation: "tenant" })]],
  ])("a sale stays a question if the buyer's first day %s", (_, row, others) => {
    const answers = new Map([[listed.people[0].id, "sold"]]);
    const existing = buildingWith(...listed.people, ...others);
    const { questions, sellers } = plan([{ ...bea, ...row }], existing, true, {
      answers,
    });
    expect(sellers).toEqual([]);
    expect(questions).toMatchObject([
      { message: expect.stringContaining("buyer's first day") },
    ]);
  });

  it("a joint owner may have the same phone number as the existing owner", () => {
    expect(plan([{ ...bea, phone: sam.phone }], listed).people.added[0].phone).toBe(
      sam.phone,
    );
  });

  it.each([
    ["the tenant buys", { name: "Bea", relation: "tenant" }],
    ["the buyer is typed over one of two sellers", { name: "Sue", relation: "owner" }],
  ])("asks about the omitted owner if %s", (_, otherPerson) => {
    const existing = buildingWith(
      contact("1", sam),
      contact("1", { email: bea.email, ...otherPerson }),
    );
    expect(plan([bea], existing).questions.at(-1)).toMatchObject({
      code: "OWNER_OMITTED",
      values: { formerName: "Sam" },
    });
  });

  it("a buyer's own phone number is kept, and correcting a name does not clear the contact details", () => {
    const row = { ...bea, email: sam.email };
    const sold = plan([{ ...row, phone: "+4930901821" }], listed, true, {
      isSamePerson: false,
    });
    expect(sold.people.added[0].phone).toBe("+4930901821");
    expect(
      plan([row], listed, true, { isSamePerson: true }).people.changed,
    ).toMatchObject([{ ...sam, name: "Bea" }]);
  });
});

describe("units whose numbers begin again in each staircase", () => {
  /** Reads `2:1` as the unit 1 in the staircase 2. */
  const parse = (list: string) =>
    (list ? list.split(", ") : []).map((text) => {
      const [name = "", staircase] = text.split(":").toReversed();
      return { name, staircase };
    });
  /** Returns for each row the stored unit's name, the new unit's name after a plus, or the code of its error. */
  function match(stored: string, file: string, options = {}, addsUnits = true) {
    const units = parse(stored).map(({ name, ...more }) => unit(name, name, more));
    const rows = parse(file).map(({ name, staircase }, index) => ({
      unit: name,
      staircase,
      name: `Person ${index}`,
    }));
    const result = plan(rows, house(units), addsUnits, options);
    const names = new Map(result.units.added.map(({ _id, name }) => [_id, `+${name}`]));
    expect(result.units.changed.filter(({ _id, name }) => _id !== name)).toEqual([]);
    return [
      ...result.people.added.map(({ unitId }) => names.get(unitId) ?? unitId),
      ...[...result.faults, ...result.questions].map(({ code }) => code),
    ].join(", ");
  }

  it.each([
    ["", "1:1, 1:2, 2:1, 2:1, Garage", "+1/1, +1/2, +2/1, +2/1, +Garage"],
    ["", "1:1, 1:2, 2:3", "+1, +2, +3"],
    ["", "A:1, 1", "+1, +1"],
    ["", "1:1/1, 2:2/1, 2:1", "+1/1, +2/1, +2/1"],
    ["", "A:A1, A:Loft, B:Loft", "+A1, +A/Loft, +B/Loft"],
    ["", "1:1-2, 2:1-2", "+1/1-2, +2/1-2"],
    ["", "1:1, 2, 2:1", "+1/1, +2/1, STAIRCASE_MISSING"],
    ["1:1/1, 2:2/1", "2:1, 2:2", "2/1, +2/2"],
    ["1:1/1, 2:2/1", "2.0:1.0", "2/1"],
    ["1:1/1, 2:2/1", "3:1", "+3/1"],
    ["1:1/1, 2:2/1", "1:1/1, 2/1", "1/1, 2/1"],
    ["1:1/1, 2:2/1", "Stiege 2:Top 1, 01:1", "2/1, 1/1"],
    ["1:1/1, 2:2/1", "1", "STAIRCASE_MISSING"],
    ["1:1/1, 2:2/1", "1:01. Jan, 2:1-Feb", "CELL_IS_DATE, CELL_IS_DATE"],
    ["1:1/1, 2:2/1", "1:Feb-13, 2:02.01.27", "CELL_IS_DATE, CELL_IS_DATE"],
    ["", "01. Feb, Mai, 02.01.27", "+Mai, +02.01.27, CELL_IS_DATE"],
    ["", "1E+00, 2.00E-01, 1E1, 1E-01", "+1E1, +1E-01, CELL_IS_NUMBER, CELL_IS_NUMBER"],
    ["1E+00, 1-Feb", "1E+00, 1-Feb", "1E+00, 1-Feb"],
    ["1/1, 2/1", "1:1, 2:1", "1/1, 2/1"],
    ["1:1, 1:2", "1:1, 2:1, 2:2", "1, +2/1, +2/2"],
    ["1:1, 2:2/1", "1/1, 2:1", "1, 2/1"],
    ["1:1, 2:2/1", "1", "STAIRCASE_MISSING"],
    ["1, 2/1", "1:1, 2:1", "1, 2/1"],
    ["1, 2/1", "2:1, 2:2/1", "1, 2/1"],
    ["1, 2", "A:1, B:2", "1, 2"],
    ["A:1, B:2", "1, 2", "1, 2"],
    ["1", "1:1, 2:1", "STAIRCASE_UNCLEAR, STAIRCASE_UNCLEAR"],
    ["1:1", "2:1, 2:1, 2:2", "+2/1, +2/1, +2/2, UNIT_MAY_EXIST"],
    ["1:1, 2:2-1", "1:1, 2:1", "1, +2/1, UNIT_MAY_EXIST"],
    ["A1, B1", "B:1", "+B/1, UNIT_MAY_EXIST"],
    ["1:1-2", "1:1-2, 1:2", "1-2, +2"],
  ])("with the units [%s], the rows [%s] are about [%s]", (stored, file, expected) => {
    expect(match(stored, file)).toBe(expected);
  });

  it("adds a unit or corrects the stored unit's staircase, as the manager answers", () => {
    expect(match("1:1", "2:1, 2:2", { isSameUnit: false })).toBe("+2/1, +2/2");
    expect(match("1:1", "2:1, 2:2", { isSameUnit: true })).toBe("1, +2");
    expect(match("2:2/1", "Garden:2/1", { isSameUnit: true })).toBe("2/1");
    expect(match("1:1", "2:1", {}, false)).toBe("STAIRCASE_UNCLEAR");
  });

  it.each([
    ["Haus;Wohnung\nA;1\nB;1", ["A/1", "B/1"]],
    ["Haus;Wohnung;Eingang\nA;1;1\nA;1;2", ["1/1", "2/1"]],
    ["Haus;Wohnung\nLindenweg 5;1\nLindenweg 5;1", ["1"]],
    ["Haus-Nr.;Wohnung\n5;1\n12;1", ["1"]],
  ])(
    "takes a column of houses for the staircase, but no address: %j",
    async (csv, names) => {
      const { rows } = await readList(csv, { required: ["unit"], now: new Date() });
      const { units } = plan(rows.map(({ row }) => row));
      expect(units.added.map(({ name }) => name)).toEqual(names);
    },
  );

  it.each([
    ["Haus;Stiege;Top|A;1;1|A;1;2|B;1;1", [2, 4]],
    ["Haus;Stiege;Top|A;1;1|;1;2|B;1;3|;1;2", [3, 5]],
    ["Haus;Block;Top|A;1;1|B;1;1", [2, 3]],
    ["Gebäude;Top|Lindenweg 5;1|Lindenweg 7;1", [2, 3]],
    ["Haus;Stiege;Top|A;1;1|a;1;1|;1;1|B;2;1", []],
    ["Haus;Stiege;Top|A;A1;1|B;B1;1", []],
  ])("rejects the rows that differ only in an unread house: %s", async (table, lines) => {
    const csv = table.replaceAll("|", "\n");
    const { rows } = await readList(csv, { required: ["unit"], now: new Date() });
    expect(
      rows.flatMap(({ place, faults }) =>
        faults?.unit ? [[place, faults.unit.code]] : [],
      ),
    ).toEqual(lines.map((line) => [`line ${line}`, "UNIT_AMBIGUOUS"]));
  });

  it("reads the staircase's column also below subheadings", async () => {
    const csv = "Top;Stiege\nStiege 1;\n1;1\nStiege 2;\n1;2";
    const { rows } = await readList(csv, { required: ["unit"], now: new Date() });
    expect(rows.map(({ faults }) => faults)).toEqual([{}, {}]);
  });
});
