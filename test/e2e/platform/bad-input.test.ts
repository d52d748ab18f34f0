/** Tests that mistaken or malicious input is rejected with a clear error and changes nothing. */

import { describe, expect, it } from "@jest/globals";
import { hash } from "@node-rs/argon2";
import { newId } from "#backbone/basics";
import { ensureUnitNames } from "../../../services/residency/migrations/unit-names.ts";
import type { UnitDoc } from "../../../services/residency/model.ts";
import { setUpBadInput } from "../../support/fixtures/bad-input.ts";

const { broker, rest, admin, home, elsewhere, resident, neighbour, ticket } =
  await setUpBadInput();

it("another user's resource returns the same 404 as a resource that doesn't exist", async () => {
  const { body } = await rest.ok(201, rest.as(resident).post("/tickets", ticket()));
  const there = await rest.as(resident).get("/residencies");
  const paths = [
    ["GET", `/tickets/{id}`, body.id],
    ["PATCH", `/tickets/{id}`, body.id, { title: "mine" }],
    ["POST", `/tickets/{id}/transitions`, body.id, { to: "cancelled", reason: "mine" }],
    ["GET", `/residencies/{id}`, there.body.items[0].id],
    ["POST", `/residencies/{id}/end`, there.body.items[0].id, {}],
    ["GET", `/buildings/{id}`, home.buildingId],
  ] as const;
  for (const person of [neighbour, elsewhere.manager])
    for (const [method, path, id, send] of paths) {
      const [foreign, nowhere] = [id, newId()];
      const [one, other] = await Promise.all(
        [foreign, nowhere].map((which) =>
          rest.as(person).call(method, path.replace("{id}", which), send),
        ),
      );
      expect([path, one?.status, one?.body.code, one?.body.detail]).toEqual([
        path,
        404,
        "NOT_FOUND",
        other?.body.detail,
      ]);
    }
  expect((await rest.as(resident).get(`/tickets/${body.id}`)).body).toMatchObject({
    version: 1,
    status: "open",
  });
});

it.each([
  ["__proto__", '{"__proto__":{"admin":true}}'],
  ["constructor", '{"constructor":{"prototype":{"admin":true}}}'],
  ["$where", '{"$where":"1"}'],
  ["a nested operator", '{"title":{"$gt":""}}'],
])("rejects a body that contains %s, and pollutes no prototype", async (_, extra) => {
  const text = JSON.stringify(ticket()).slice(0, -1).concat(",", extra.slice(1));
  const { status, body } = await rest.as(resident).call("POST", "/tickets", text);
  expect([status, body.code]).toEqual([422, "INVALID_INPUT"]);
  expect(({} as { admin?: boolean }).admin).toBeUndefined();
});

it("rejects a query parameter that contains a MongoDB operator", async () => {
  const { status } = await rest.as(resident).get("/tickets?status[$ne]=open");
  expect(status).toBe(422);
});

describe("input normalisation", () => {
  const toUpper = (id: string) => id.toUpperCase();

  it("an upper-case UUID equals the lower-case one in paths, queries, bodies, headers and idempotent replays", async () => {
    const as = rest.as(resident);
    const key = { "idempotency-key": newId() };
    const made = await rest.ok(201, as.post("/tickets", ticket(), key));
    const again = await as.post(
      "/tickets",
      { ...ticket(), unitId: toUpper(home.unitId) },
      key,
    );
    expect([again.status, again.body.id]).toEqual([201, made.body.id]);
    expect((await as.get(`/tickets/${toUpper(made.body.id)}`)).body).toMatchObject({
      id: made.body.id,
    });
    const [lower, upper] = await Promise.all(
      [home.buildingId, toUpper(home.buildingId)].map((id) =>
        as.get(`/tickets?buildingId=${id}`),
      ),
    );
    expect(upper?.body).toEqual(lower?.body);
    const audience = { type: "unit", unitIds: [toUpper(home.unitId)] };
    const post = {
      buildingId: toUpper(home.buildingId),
      kind: "announcement",
      title: "t",
      body: "b",
      audience,
    };
    const posted = await rest.ok(201, rest.as(home.manager).post("/posts", post));
    expect(posted.body).toMatchObject({
      buildingId: home.buildingId,
      audience: { unitIds: [home.unitId] },
    });
    const role = { role: "staff", buildingId: toUpper(home.buildingId) };
    const granted = await rest.ok(
      200,
      rest.as(admin).post(`/users/${toUpper(elsewhere.manager.id)}/roles`, role),
    );
    expect(granted.body.roles).toContainEqual({
      role: "staff",
      buildingId: home.buildingId,
    });
    const asked = await as.get("/tickets", { "x-request-id": toUpper(made.body.id) });
    expect(asked.headers.get("x-request-id")).toBe(made.body.id);
    const direct = await broker.call("residency.unitsOf", {
      buildingId: toUpper(home.buildingId),
      unitIds: [toUpper(home.unitId)],
    });
    expect(direct).toEqual({ known: [home.unitId] });
    await rest.renew(elsewhere.manager);
  });

  it("granting a role for an unknown building returns 404 and stores nothing", async () => {
    const granted = await rest
      .as(admin)
      .post(`/users/${neighbour.id}/roles`, { role: "staff", buildingId: newId() });
    expect([granted.status, granted.body.code]).toEqual([404, "NOT_FOUND"]);
    expect((await rest.as(neighbour).get("/users/me")).body.roles).toEqual([]);
  });

  it.each([
    [
      "Stra\u00dfe\u00a012\u2011A",
      ["STRASSE 12-a", " stra\u1e9ee  12\u2013A", "Stra\u00ad\u00dfe 12-A\u200b"],
    ],
    ["K\u00e4fig", ["Ka\u0308fig", "K\u00c4FIG"]],
  ])(
    "rejects other spellings of the existing unit name %s as duplicates",
    async (name, others) => {
      const add = (other: string) =>
        rest
          .as(home.manager)
          .post(`/buildings/${home.buildingId}/units`, { name: other });
      expect((await rest.ok(201, add(name))).body.name).toBe(name);
      for (const other of others)
        expect(await add(other)).toMatchObject({
          status: 409,
          body: { code: "UNIT_NAME_TAKEN" },
        });
    },
  );

  it("the upgrade normalises the names of existing units for comparison, and keeps both units if two names then collide", async () => {
    const fresh = {
      buildingId: newId(),
      floor: 1,
      version: 1,
      createdAt: new Date(),
      updatedAt: new Date(),
    };
    const db = broker.backbone.database("residency");
    const units = db.collection<UnitDoc>("units");
    const old = ["Gasse 1", "GASSE\u00a01", "Gasse 2"].map((name, index) => ({
      ...fresh,
      _id: newId(),
      name,
      ...(index === 2 && { nameKey: "gasse 2" }),
    }));
    await units.insertMany(old as UnitDoc[]);
    const warnings: string[] = [];
    const infoLogs: string[] = [];
    const logger = {
      info: (message: string) => infoLogs.push(message),
      warn: (message: string) => warnings.push(message),
    };
    await ensureUnitNames(db, logger);
    await ensureUnitNames(db, logger);
    expect(infoLogs).toEqual([expect.stringContaining("units: 3 documents")]);
    const keys = (
      await units.find({ buildingId: fresh.buildingId }).sort({ _id: 1 }).toArray()
    ).map((unit) => unit.nameKey);
    expect(keys).toEqual(["gasse1", `gasse1\n${old[1]?._id}`, "gasse2"]);
    expect(warnings).toEqual([expect.stringContaining(old[1]?._id as string)]);
    await expect(
      units.insertOne({ ...fresh, _id: newId(), name: "Gasse 2", nameKey: "gasse2" }),
    ).rejects.toThrow(/E11000/);
  });

  it("a password stored without Unicode normalisation is rehashed at login, and then works in every normal form", async () => {
    const users = broker.backbone
      .database("iam")
      .collection<{ _id: string; passwordHash: string }>("users");
    const typed = "Schlu\u0308sselbrett gru\u0308n Ka\u0308fig\u00a042";
    const forms = [typed, typed.normalize("NFC"), typed.normalize("NFKC")];
    const login = (password: string) =>
      rest.post("/auth/login", { email: resident.email, password });
    const passwordHash = await hash(typed);
    await users.updateOne({ _id: resident.id }, { $set: { passwordHash } });
    expect((await login(typed.normalize("NFC"))).status).toBe(401);
    expect((await login(typed)).status).toBe(200);
    for (const form of forms) expect((await login(form)).status).toBe(200);
    expect((await login(typed.replace("42", "43"))).status).toBe(401);
    expect((await users.findOne({ _id: resident.id }))?.passwordHash).not.toBe(
      passwordHash,
    );
  });

  it("an e-mail address is recognised in any letter case, with full-width characters and with a Unicode domain", async () => {
    const account = { password: "four words nobody puts together", displayName: "Zoe" };
    const made = await rest.ok(
      201,
      rest.post("/auth/register", { email: "Zoe\uff20M\u00dcNCHEN.example" }),
    );
    expect(made.body.email).toBe("zoe@xn--mnchen-3ya.example");
    const token = await rest.mailedToken(admin, made.body.email);
    await rest.ok(200, rest.post("/auth/verify-email", { ...account, token }));
    const login = (email: string) =>
      rest.post("/auth/login", { email, password: account.password });
    for (const email of ["zoe@m\u00fcnchen.example", " ZOE@xn--mnchen-3ya.EXAMPLE"])
      await rest.ok(200, login(email));
  });

  it("the member search finds a name by another spelling, such as GROSS for Groß", async () => {
    await rest.ok(
      200,
      rest.as(resident).patch("/users/me", { displayName: "Ann-Lena Gro\u00df" }),
    );
    await rest.whenSettled(
      async () =>
        (await rest.as(resident).get(`/members?q=${encodeURIComponent("GROSS")}`)).body
          .items.length === 1 &&
        (await rest.as(resident).get("/members?q=lena")).body.items.length === 1,
      "the new name to be known",
    );
  });
});

it.each<[string, string, object, RegExp]>([
  ["displayName", "/users/me", { displayName: "\u3164\u200b" }, /is blank/],
  [
    "displayName",
    "/users/me",
    { displayName: "Ann\u202e" },
    /U\+202E RIGHT-TO-LEFT OVERRIDE/,
  ],
  ["displayName", "/users/me", { displayName: "Ann\ud83d" }, /lone surrogate U\+D83D/],
  ["phone", "/users/me", { phone: "+490309018200" }, /use \+49309018200/],
  ["phone", "/users/me", { phone: "030 90182" }, /must be an E\.164 phone number/],
  ["timeZone", "/users/me", { timeZone: "+01:00" }, /IANA time zone/],
  ["locale", "/users/me", { locale: "de_DE" }, /BCP 47/],
])(
  "rejects an invalid %s in PATCH %s %j with an explanatory message",
  async (field, path, body, sentence) => {
    const { status, body: problem } = await rest.as(neighbour).patch(path, body);
    expect([status, problem.errors[0].path]).toEqual([422, `/${field}`]);
    expect(problem.errors[0].message).toMatch(sentence);
  },
);

it("100 concurrently reported tickets get consecutive numbers without gaps or duplicates", async () => {
  const before = (await rest.as(resident).get("/tickets?limit=1")).body.items[0]
    .number as number;
  const made = await Promise.all(
    Array.from({ length: 100 }, () => rest.as(resident).post("/tickets", ticket())),
  );
  expect(new Set(made.map(({ status }) => status))).toEqual(new Set([201]));
  const numbers = made.map(({ body }) => body.number as number).sort((a, b) => a - b);
  expect(numbers).toEqual(Array.from({ length: 100 }, (_, n) => before + 1 + n));
});

it("moleculer-db's generic CRUD actions can't be called, over REST or by another service", async () => {
  const actions = broker.registry
    .getActionList({ onlyLocal: true })
    .map(({ name }: { name: string }) => name);
  const crud = ["find", "count", "insert", "entity", "remove", "resolve"];
  const own = broker.services.flatMap(({ name }) =>
    crud.map((verb) => `${name}.${verb}`),
  );
  expect(actions.filter((name: string) => own.includes(name))).toEqual([]);
  for (const verb of crud) {
    await expect(broker.call(`tickets.${verb}`, {})).rejects.toMatchObject({
      type: "SERVICE_NOT_FOUND",
    });
    expect((await rest.as(admin).get(`/tickets/${verb}`)).status).toBeGreaterThanOrEqual(
      404,
    );
  }
});
