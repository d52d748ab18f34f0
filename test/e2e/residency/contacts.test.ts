/** Tests importing a building's contacts from JSON and CSV, and exporting its tickets as CSV. */

import { describe, expect, it } from "@jest/globals";
import type { Person } from "#harness/product";
import { setUpContacts } from "../../support/fixtures/contacts.ts";

const { world, rest, admin, home, path, csv, listed } = await setUpContacts();

describe("contact list", () => {
  it("a residency claim is verified automatically only if the user's e-mail address is in that unit's contact list", async () => {
    const contacts = [{ email: "Ann@Example.com ", unit: "a1" }];
    expect(await rest.as(home.manager).post(path(), { contacts })).toMatchObject({
      status: 200,
      body: { imported: 1, rejected: [] },
    });
    const [ann, bob] = [
      await rest.newPerson(admin, "Ann"),
      await rest.newPerson(admin, "Bob"),
    ];
    const claim = (person: Person) =>
      rest.as(person).post("/residencies", { unitId: home.unitId, relation: "tenant" });
    expect(await claim(ann)).toMatchObject({
      status: 201,
      body: { status: "verified", method: "contact" },
    });
    expect(await claim(bob)).toMatchObject({
      status: 201,
      body: { status: "pending", method: null },
    });
    const { items } = (await rest.as(home.manager).get(path())).body;
    expect(items).toMatchObject([{ email: "ann@example.com", claimed: true }]);
    expect((await rest.as(ann).delete("/users/me")).status).toBe(204);
  });

  it("contacts can be searched by part of a name or e-mail address, and units by part of a name", async () => {
    const contacts = [
      { email: "zoe@example.com", name: "Zoë Müller", unit: "a1" },
      { email: "max@example.com", name: "Max (left)", unit: "a1" },
      { email: "pat@example.com", name: "Pat O’Brien-Große", unit: "a1" },
    ];
    await rest.ok(200, rest.as(home.manager).post(path(), { contacts }));
    const names = async (at: string): Promise<string[]> =>
      (await rest.ok(200, rest.as(home.manager).get(at))).body.items.map(
        ({ name }: { name: string }) => name,
      );
    expect(await names(path("?q=m%C3%BCLL"))).toEqual(["Zoë Müller"]);
    expect(await names(path("?q=max@ex"))).toEqual(["Max (left)"]);
    expect(await names(path("?q=(left"))).toEqual(["Max (left)"]);
    // Like all name comparisons, the search treats variants of apostrophes and hyphens as equal, and ss as ß.
    expect(await names(path("?q=o'brien%E2%80%93GROSSE"))).toEqual(["Pat O’Brien-Große"]);
    const units = `/buildings/${home.buildingId}/units`;
    expect([await names(`${units}?q=%C3%BC%202`), await names(`${units}?q=9`)]).toEqual([
      ["Ü 2, left"],
      [],
    ]);
  });

  it("a revoked resident is verified again only by a new code, not by the contact list or an old code", async () => {
    const eve = await rest.newPerson(admin, "Eve");
    const contacts = [{ email: eve.email, unit: "a1" }];
    await rest.ok(200, rest.as(home.manager).post(path(), { contacts }));
    const claim = (more: object = {}) =>
      rest
        .as(eve)
        .post("/residencies", { unitId: home.unitId, relation: "tenant", ...more });
    const before = await rest.ok(
      201,
      rest.as(home.manager).post(`/units/${home.unitId}/codes`, {}),
    );
    const { id } = (await rest.ok(201, claim())).body;
    await rest.ok(
      200,
      rest
        .as(home.manager)
        .post(`/residencies/${id}/revoke`, { reason: "Not a tenant." }),
    );
    expect(await listed()).not.toContain(eve.email);
    const made = await rest.ok(
      201,
      rest.as(home.manager).post(`/units/${home.unitId}/codes`, {}),
    );
    expect(made.headers.get("location")).toBe(
      `/api/v1/units/${home.unitId}/codes/${made.body.id}`,
    );
    expect(await claim({ code: before.body.code })).toMatchObject({
      status: 201,
      body: { status: "pending" },
    });
    expect(await claim({ code: made.body.code })).toMatchObject({
      status: 201,
      body: { status: "verified" },
    });
  });

  it.each([
    ["commas", "email,unit\ncomma@example.com,A1\n"],
    ["semicolons", 'Unit;Email\r\n"Ü 2, left";semi@example.com\r\n'],
    ["tabs", "email\tunit\nmail-tab@example.com\tA1"],
    ["a byte order mark", "\uFEFFemail,unit\nbom@example.com,A1\n"],
    [
      "a line that names its delimiter",
      "sep=;\r\nemail;unit\r\nsep-line@example.com;A1\r\n",
    ],
    [
      "that line behind a byte order mark",
      "\uFEFFsep=,\r\nemail,unit\r\nsep-bom@example.com,A1\r\n",
    ],
    [
      "blank rows of separators, before and behind",
      "\r\n\r\nemail,unit\r\nblank@example.com,A1\r\n,\r\n,,,\r\n",
    ],
    ["line ends of old Macs", "email,unit\rold-mac@example.com,A1\r"],
    ["a header in other words", "E-Mail,Unit\nheader@example.com,A1\n"],
    ["a header with hidden spaces", "email\u00a0, unit\nhidden@example.com,A1\n"],
    ["delimiters behind", "email;unit;;;\ntrailing@example.com;A1;;;\n"],
    [
      "a space that breaks no line, and signs that nobody sees",
      "email,unit\n\u200bzero@example.com\u00a0,A1\n",
    ],
    [
      "quotes, blanks and more columns",
      ' "email" , name, "unit" \n "quo@example.com" , "O""Neil, Ann" , " A1 " \n\n',
    ],
  ])("imports a CSV with %s", async (_, text) => {
    const answer = await csv(text);
    expect(answer).toMatchObject({ status: 200, body: { imported: 1, rejected: [] } });
    const email = /[\w-]+@example\.com/.exec(text)?.[0];
    expect(await listed()).toContain(email);
  });

  it.each([
    ["application/vnd.ms-excel"],
    ["application/csv"],
    ["text/csv; charset=UTF8"],
    ['text/csv; charset="utf-8"'],
  ])("imports a CSV sent with the content type %s", async (type) => {
    expect(await csv("email,unit\nnamed@example.com,A1\n", "", type)).toMatchObject({
      status: 200,
      body: { imported: 1 },
    });
  });

  it.each([
    ["mailto:i@example.com,A1", "email", /remove mailto/],
    ['"Olga <j@example.com>",A1', "email", /between < and >/],
    ['"y@example.com; z@example.com",A1', "email", /more than one/],
  ])(
    "explains what is wrong with the e-mail address in the row %s",
    async (row, column, message) => {
      const { status, body } = await csv(`email,unit\n${row}\n`);
      expect([status, body.errors[0].path]).toEqual([422, `line 2, column ${column}`]);
      expect(body.errors[0].message).toMatch(message);
    },
  );

  it('the import error suggests the unit "007" when a row has lost the leading zeros and says "7"', async () => {
    await rest.ok(
      201,
      rest
        .as(home.manager)
        .post(`/buildings/${home.buildingId}/units`, { name: "007", floor: 1 }),
    );
    const { body } = await csv("email,unit\nzeros@example.com,7\n");
    expect(body.errors[0].message).toBe(
      "is not a unit of this building; did you mean 007?",
    );
  });

  const named = 'email,unit\nq@example.com,"Ü 2, left"\n';
  it.each<[string, Buffer]>([
    ["windows-1252", Buffer.from(named, "latin1")],
    ["utf-16", Buffer.from(`\uFEFF${named}`, "utf16le")],
  ])(
    "imports a CSV in %s only if the query or the charset names that encoding",
    async (encoding, bytes) => {
      const question = { status: 422, body: { errors: [{ code: "ENCODING_UNKNOWN" }] } };
      const type = `text/csv; charset=${encoding}`;
      expect(await csv(bytes, "", "application/vnd.ms-excel")).toMatchObject(question);
      expect(await csv(named, "", type)).toMatchObject(question);
      expect(await csv(bytes, `?encoding=${encoding}`)).toMatchObject({
        status: 200,
        body: { imported: 1, rejected: [] },
      });
      expect(await csv(bytes, "", type)).toMatchObject({
        status: 200,
        body: { rejected: [] },
      });
    },
  );

  it.each([
    ["a damaged workbook", "504b030414000600", /damaged.*\.xlsx/],
    ["an old workbook", "d0cf11e0a1b11ae1", /\(\.xls\).*CSV UTF-8/],
  ])("rejects %s with a message that names the problem", async (_, hex, detail) => {
    expect(
      await csv(Buffer.from(hex, "hex"), "", "application/vnd.ms-excel"),
    ).toMatchObject({
      status: 400,
      body: { code: "MALFORMED_BODY", detail: expect.stringMatching(detail) },
    });
  });

  it("returns 415 for an unsupported content type, and lists the supported types", async () => {
    const { status, body } = await csv("<contacts/>", "", "text/xml");
    expect([status, body.detail]).toEqual([
      415,
      expect.stringMatching(/application\/json, or text\/csv/),
    ]);
  });

  const bad = "email,unit\ngood@example.com,A1\nnot an address,A1\nx@example.com,Z9\n";

  it("invalid rows fail the whole import with line and column, unless partial=true imports the valid rows", async () => {
    const refused = await csv(bad);
    const faults = [
      { path: "line 3, column email", message: "is not an e-mail address" },
      { path: "line 4, column unit", message: "is not a unit of this building" },
    ];
    expect(refused).toMatchObject({
      status: 422,
      body: { code: "CONTACTS_INVALID", errors: faults },
    });
    expect(await listed()).not.toContain("good@example.com");
    expect(await csv(bad, "?partial=true")).toMatchObject({
      status: 200,
      body: { imported: 1, rejected: faults },
    });
    expect(await listed()).toContain("good@example.com");
    const json = await rest
      .as(home.manager)
      .post(path(), { contacts: [{ email: "a@example.com", unit: "Z9" }] });
    expect(json.body.errors).toMatchObject([
      { path: "/contacts/0/unit", message: "is not a unit of this building" },
    ]);
  });

  it.each<[string, string | Buffer, string, number, string]>([
    ["an open quote", 'email,unit\n"a@example.com,A1\n', "text/csv", 422, "line 2"],
    ["no header", "a@example.com,A1\n", "text/csv", 422, "line 1, column email"],
    ["a header and no rows", "email,unit\n", "text/csv", 422, "line 1, column email"],
    ["nothing", "", "text/csv", 422, ""],
    [
      "an unknown charset",
      Buffer.from("email,unit\nm\xfcller@example.com,A1\n", "latin1"),
      "text/csv; charset=runes",
      422,
      "/encoding",
    ],
    ["a spreadsheet's own format", "PK\u0003\u0004", "application/vnd.ms-excel", 400, ""],
    ["more than 2 MB", "email,unit\n".padEnd(2_000_100, "x"), "text/csv", 413, ""],
  ])("rejects an invalid CSV upload: %s", async (_, text, type, status, where) => {
    const answer = await csv(text, "", type);
    expect(answer.status).toBe(status);
    if (where) expect(answer.body.errors[0].path).toBe(where);
  });

  it("imports 10,000 rows, and importing them again creates no duplicates", async () => {
    const rows = Array.from({ length: 10_000 }, (_, n) => `person-${n}@example.com,A1`);
    const text = `email,unit\n${rows.join("\n")}\n`;
    for (let time = 0; time < 2; time++)
      expect((await csv(text)).body).toMatchObject({ imported: 10_000 });
    const database = world.client.db(`${world.env.DB_PREFIX}_residency`);
    expect(
      await database.collection("contacts").countDocuments({ email: /^person-/ }),
    ).toBe(10_000);
  });

  it("rejects a JSON body with a field named csv", async () => {
    const { status, body } = await rest
      .as(home.manager)
      .post(path(), { csv: "email,unit\n" });
    expect([status, body.errors[0].path]).toEqual([422, "/csv"]);
  });

  it("exports a building's tickets as CSV, with spreadsheet formulas escaped", async () => {
    const resident = await rest.newPerson(admin, "Cleo");
    await rest.moveIn(resident, home.manager, home.unitId);
    const evil = {
      unitId: home.unitId,
      category: "other",
      title: '=HYPERLINK("x")',
      description: 'Says "hi",\nthere',
    };
    await rest.ok(201, rest.as(resident).post("/tickets", evil));
    const answer = await rest
      .as(home.manager)
      .get(`/tickets/export?buildingId=${home.buildingId}`);
    expect(answer.status).toBe(200);
    expect(answer.headers.get("content-type")).toBe("text/csv; charset=utf-8");
    expect(answer.headers.get("content-disposition")).toBe(
      'attachment; filename="tickets.csv"',
    );
    expect(answer.body).toMatch(/^number,status,priority/);
    expect(answer.body).toContain(
      `1,open,normal,other,"'=HYPERLINK(""x"")","Says ""hi"",\nthere"`,
    );
  });
});
