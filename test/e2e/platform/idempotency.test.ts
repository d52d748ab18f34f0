/** Tests the `Idempotency-Key` header through the REST API: a repeated command runs only once. */
import { describe, expect, it } from "@jest/globals";
import type { Person } from "#harness/product";
import type { ResponseDoc } from "../../../mixins/idempotency/answer.ts";
import { openProduct } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const { world, rest, admin, manager, resident, buildingId, unitId } = await setUp(
  async (defer) => {
    const { world, rest, admin } = await openProduct(
      defer,
      {},
      { services: ["ai", "booking", "community", "search", "tickets"] },
    );
    const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Oak");
    const resident = await rest.newPerson(admin, "Rita");
    await rest.moveIn(resident, manager, unitId);
    return { world, rest, admin, manager, resident, buildingId, unitId };
  },
);

describe("POST with an Idempotency-Key", () => {
  const database = (name: string) => world.client.db(`${world.env.DB_PREFIX}_${name}`);
  const ticket = (title = "Leaking tap") => ({
    unitId,
    category: "plumbing",
    title,
    description: "It drips.",
  });
  const postWithKey = (
    person: Person,
    path: string,
    key: string,
    body: unknown,
    headers = {},
  ) =>
    fetch(`${rest.url}/api/v1${path}`, {
      method: "POST",
      headers: {
        authorization: `Bearer ${person.token}`,
        "content-type": "application/json",
        "idempotency-key": key,
        ...headers,
      },
      body: JSON.stringify(body),
    });

  it("a repeated request gets the identical response, marked as replayed, and has no second effect", async () => {
    const first = await postWithKey(resident, "/tickets", "k-same", ticket());
    const again = await postWithKey(resident, "/tickets", "k-same", ticket());
    expect([first.status, again.status]).toEqual([201, 201]);
    expect(await again.text()).toBe(await first.text());
    for (const name of ["location", "etag"])
      expect(again.headers.get(name)).toBe(first.headers.get(name));
    expect(first.headers.get("idempotency-replayed")).toBeNull();
    expect(again.headers.get("idempotency-replayed")).toBe("true");
    expect(await database("tickets").collection("tickets").countDocuments({})).toBe(1);
    expect(
      await database("tickets")
        .collection("outbox")
        .countDocuments({ eventType: "ticket.created" }),
    ).toBe(1);
  });

  it("replays a body with reordered fields, but rejects a different body with 422", async () => {
    const reordered = Object.fromEntries(Object.entries(ticket()).reverse());
    expect(
      (await postWithKey(resident, "/tickets", "k-same", reordered)).headers.get(
        "idempotency-replayed",
      ),
    ).toBe("true");
    const other = await postWithKey(
      resident,
      "/tickets",
      "k-same",
      ticket("Another thing"),
    );
    expect(other.status).toBe(422);
    expect(await other.json()).toMatchObject({ code: "IDEMPOTENCY_KEY_REUSED" });
  });

  it("the same key is independent for another user or another route", async () => {
    expect(
      (await postWithKey(manager, "/tickets", "k-same", ticket())).headers.get(
        "idempotency-replayed",
      ),
    ).toBeNull();
    const unit = await postWithKey(manager, `/buildings/${buildingId}/units`, "k-same", {
      name: "B2",
      floor: 2,
    });
    expect([unit.status, unit.headers.get("idempotency-replayed")]).toEqual([201, null]);
  });

  it("ten concurrent requests run the command once, and the others get 409 or the stored response", async () => {
    const body = ticket("Ten at once");
    const answers = await Promise.all(
      Array.from({ length: 10 }, () => postWithKey(resident, "/tickets", "k-ten", body)),
    );
    const statuses = answers.map((answer) => answer.status);
    expect(statuses.filter((status) => status !== 201 && status !== 409)).toEqual([]);
    expect(statuses).toContain(201);
    for (const refused of answers.filter((answer) => answer.status === 409)) {
      expect(refused.headers.get("retry-after")).toBe("1");
      expect(await refused.json()).toMatchObject({ code: "IDEMPOTENCY_KEY_IN_USE" });
    }
    expect(
      await database("tickets")
        .collection("tickets")
        .countDocuments({ title: "Ten at once" }),
    ).toBe(1);
    expect((await postWithKey(resident, "/tickets", "k-ten", body)).status).toBe(201);
  });

  it("the key of a rejected request can be used again", async () => {
    const path = `/units/${unitId}/codes`;
    expect(
      (await postWithKey(resident, path, "k-refused", {})).status,
    ).toBeGreaterThanOrEqual(403);
    const ghost = { ...ticket("Later"), unitId: "01890000-0000-7000-8000-000000000000" };
    expect((await postWithKey(resident, "/tickets", "k-ghost", ghost)).status).toBe(404);
    expect(
      (await postWithKey(resident, "/tickets", "k-ghost", ticket("Later"))).status,
    ).toBe(201);
  });

  it("repeated requests to several different services get the status and body of the first response", async () => {
    const { body } = await rest.as(resident).get("/tickets");
    const id = body.items[0].id;
    const commands: [Person, string, object][] = [
      [manager, `/units/${unitId}/contacts`, { name: "Ann" }],
      [
        manager,
        `/buildings/${buildingId}/import`,
        { rows: [{ unit: "C3", name: "Bob" }] },
      ],
      [manager, `/tickets/${id}/assign`, { assigneeId: manager.id }],
      [manager, `/tickets/${id}/transitions`, { to: "in_progress" }],
      [
        admin,
        `/users/${(await rest.newPerson(admin, "Bob")).id}/roles`,
        { role: "staff", buildingId },
      ],
      [resident, "/notifications/read-all", {}],
    ];
    for (const [person, path, sent] of commands) {
      const first = await postWithKey(person, path, "k-each", sent);
      const again = await postWithKey(person, path, "k-each", sent);
      expect([path, first.status]).toEqual([path, expect.any(Number)]);
      expect(first.status).toBeLessThan(300);
      expect([path, again.status, await again.text()]).toEqual([
        path,
        first.status,
        await first.text(),
      ]);
    }
  });

  const SHOWN_ONCE = [409, "IDEMPOTENCY_ANSWER_SHOWN_ONCE"];
  const readError = async (answer: Response) => [
    answer.status,
    ((await answer.json()) as { code: string }).code,
  ];
  const countCodes = () => database("residency").collection("codes").countDocuments({});
  const loadStoredResponses = (service: string) =>
    database(service).collection<ResponseDoc>("idempotency").find().toArray();

  it("a repeated request creates no second access code, and the code is neither stored with the response nor shown again", async () => {
    const before = await countCodes();
    const make = (body = {}) =>
      postWithKey(manager, `/units/${unitId}/codes`, "k-secret", body);
    const responses = await Promise.all([make(), make(), make()]);
    expect(responses.map(({ status }) => status).sort()).toEqual([201, 409, 409]);
    const made = responses.find(({ ok }) => ok) as Response;
    const { code } = (await made.json()) as { code: string };
    expect(await readError(await make())).toEqual(SHOWN_ONCE);
    expect(await readError(await make({ maxUses: 2 }))).toEqual([
      422,
      "IDEMPOTENCY_KEY_REUSED",
    ]);
    expect(await countCodes()).toBe(before + 1);
    expect(JSON.stringify(await loadStoredResponses("residency"))).not.toContain(code);
  });

  it("a calendar feed's URL is replayed, but not stored in plain text", async () => {
    const make = async () => {
      const answer = await postWithKey(resident, "/calendar-feeds", "k-feed", {});
      return { status: answer.status, text: await answer.text() };
    };
    const first = await make();
    expect(first.status).toBe(201);
    expect(await make()).toEqual(first);
    const token = /[\w-]{20,}/.exec(new URL(JSON.parse(first.text).url).pathname)?.[0];
    const kept = await loadStoredResponses("booking");
    expect(kept).toHaveLength(1);
    expect(JSON.stringify(kept)).not.toContain(token as string);
  });

  it("a sheet of access codes is generated once, and a repeat gets 409", async () => {
    const before = await countCodes();
    const print = () =>
      postWithKey(manager, `/buildings/${buildingId}/code-sheet`, "k-sheet", {
        unitIds: [unitId],
      });
    expect(await (await print()).text()).toMatch(/^%PDF/);
    expect(await readError(await print())).toEqual(SHOWN_ONCE);
    expect(await countCodes()).toBe(before + 1);
  });

  it("a repeated second-factor setup does not show the secret again, whichever password it sends", async () => {
    const begin = (currentPassword: string) =>
      postWithKey(resident, "/users/me/second-factor", "k-factor", { currentPassword });
    const { secret } = (await (await begin(resident.password)).json()) as {
      secret: string;
    };
    expect(await readError(await begin(resident.password))).toEqual(SHOWN_ONCE);
    expect(await readError(await begin("another password"))).toEqual(SHOWN_ONCE);
    expect(secret).toMatch(/^\w+$/);
    expect(JSON.stringify(await loadStoredResponses("iam"))).not.toContain(secret);
  });

  it("a repeated request gets the stored response even if the request changes no data", async () => {
    const question = { buildingId, question: "Who has the key of the attic?" };
    const first = await postWithKey(resident, "/ai/questions", "k-question", question);
    const again = await postWithKey(resident, "/ai/questions", "k-question", question);
    expect([first.status, again.headers.get("idempotency-replayed")]).toEqual([
      200,
      "true",
    ]);
    expect(await again.text()).toBe(await first.text());
  });

  it("a repeat gets 409 if the stored response was erased because it named a deleted user", async () => {
    const guest = await rest.newPerson(admin, "Guest");
    const grant = () =>
      postWithKey(admin, `/users/${guest.id}/roles`, "k-left", {
        role: "staff",
        buildingId,
      });
    expect((await grant()).status).toBe(200);
    const [email, password] = [guest.email, guest.password];
    await rest.ok(204, rest.as(await rest.login(email, password)).delete("/users/me"));
    const again = await grant();
    expect([again.status, await again.json()]).toEqual([
      409,
      expect.objectContaining({ code: "IDEMPOTENCY_ANSWER_ERASED" }),
    ]);
  });

  it("a malformed key gets 422, and stored responses expire after a day", async () => {
    for (const key of ["has space", "x".repeat(201)])
      expect((await postWithKey(resident, "/tickets", key, ticket())).status).toBe(422);
    const indexes = await database("tickets")
      .collection<ResponseDoc>("idempotency")
      .indexes();
    expect(indexes).toContainEqual(
      expect.objectContaining({ key: { at: 1 }, expireAfterSeconds: 86_400 }),
    );
  });

  it("with Idempotency-Replay: only, a request gets its stored response, but is never executed", async () => {
    const send = (headers = {}) =>
      postWithKey(resident, "/tickets", "k-lookup", ticket("Looked up"), headers);
    const lookUp = () => send({ "idempotency-replay": "only" });
    expect(await (await lookUp()).json()).toMatchObject({
      status: 409,
      code: "CONFLICT",
    });
    expect((await send({ "idempotency-replay": "true" })).status).toBe(422);
    const withoutKey = await fetch(`${rest.url}/api/v1/tickets`, {
      method: "POST",
      headers: {
        authorization: `Bearer ${resident.token}`,
        "content-type": "application/json",
        "idempotency-replay": "only",
      },
      body: JSON.stringify(ticket("Looked up")),
    });
    expect(withoutKey.status).toBe(422);
    const first = await send();
    expect(first.headers.has("idempotency-replayed")).toBe(false);
    expect(await (await lookUp()).json()).toEqual(await first.json());
  });
});
