/** Tests that an API key is limited to its own buildings and scopes, and can't access its owner's private data. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS } from "#backbone/basics";
import type { Body } from "#harness/product";
import { openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const ALL_SCOPES = [
  "buildings",
  "residencies",
  "tickets",
  "resources",
  "bookings",
  "posts",
].flatMap((area) => [`${area}:read`, `${area}:write`]);
const SAMPLE_TICKET = { category: "other", title: "Tap", description: "It drips." };

/** The key's owner manages the building Lime, lives in Oak, and has an unverified claim to a flat in Elm. */
const { clock, world, rest, admin, buildingId, unitId, manager, oak, elm, made } =
  await setUp(async (defer) => {
    const house = await openHouse(
      defer,
      {},
      { services: ["billing", "booking", "community", "integrations", "tickets"] },
    );
    const { rest, admin, manager } = house;
    const [oak, elm] = await Promise.all([
      rest.newBuilding(admin, "Oak"),
      rest.newBuilding(admin, "Elm"),
    ]);
    await rest.moveIn(manager, oak.manager, oak.unitId);
    const made = async (path: string, body: object, by = manager): Promise<Body> =>
      (await rest.ok(201, rest.as(by).post(path, body))).body;
    await made("/residencies", { unitId: elm.unitId });
    await rest.settled();
    return { ...house, oak, elm, made };
  });

const createKeyClient = async (scopes: string[], by = manager) =>
  rest.as({
    token: (
      await made("/api-keys", { name: "Monitor", buildingIds: [buildingId], scopes }, by)
    ).key,
  });
const keyClient = await setUp(() => createKeyClient(ALL_SCOPES));
const listIds = async (path: string): Promise<string[]> =>
  (await rest.ok(200, keyClient.get(path))).body.items.map(({ id }: Body) => id);

describe("API keys", () => {
  it("a key can access the tickets of its building, but not those of the building where its owner lives", async () => {
    const atHome = await made("/tickets", { ...SAMPLE_TICKET, unitId: oak.unitId });
    const atWork = (
      await rest.ok(201, keyClient.post("/tickets", { ...SAMPLE_TICKET, unitId }))
    ).body;
    expect(await listIds("/tickets")).toEqual([atWork.id]);
    expect((await keyClient.get("/tickets/totals")).body.total).toBe(1);
    const path = `/tickets/${atHome.id}`;
    for (const part of ["", "/comments", "/history", "/attachments"])
      await rest.ok(404, keyClient.get(path + part));
    await rest.ok(404, keyClient.patch(path, { title: "Changed" }));
    await rest.ok(404, keyClient.post(`${path}/comments`, { body: "Hello." }));
    await rest.ok(
      404,
      keyClient.post("/tickets", { ...SAMPLE_TICKET, unitId: oak.unitId }),
    );
  });

  it("a key can't access its owner's private bookings", async () => {
    const openingHours = [{ days: [1, 2, 3, 4, 5, 6, 7], from: "08:00", to: "20:00" }];
    const sauna = { name: "Sauna", kind: "room", unit: "hour", openingHours };
    const room = await made(`/buildings/${oak.buildingId}/resources`, sauna, oak.manager);
    const day = new Date(clock().getTime() + 3 * DAY_MS).toISOString().slice(0, 10);
    const time = { from: `${day}T10:00:00Z`, to: `${day}T11:00:00Z` };
    const { id } = await made("/bookings", { resourceId: room.id, ...time });
    expect(await listIds("/bookings")).toEqual([]);
    await rest.ok(404, keyClient.get(`/bookings/${id}`));
    await rest.ok(404, keyClient.get(`/bookings/${id}.ics`));
    await rest.ok(404, keyClient.post(`/bookings/${id}/cancel`));
  });

  it("a key can list the residencies of its building, but can't read, end or create residencies of the key's owner", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    await rest.moveIn(ann, manager, unitId);
    const listed = (await keyClient.get("/residencies")).body.items;
    expect(listed).toMatchObject([{ userId: ann.id }]);
    const own = (await rest.as(manager).get("/residencies")).body.items;
    expect(own).toHaveLength(2);
    for (const { id } of own) {
      await rest.ok(404, keyClient.get(`/residencies/${id}`));
      await rest.ok(404, keyClient.post(`/residencies/${id}/end`));
    }
    const claim = await keyClient.post("/residencies", { unitId });
    expect([claim.status, claim.body.code]).toEqual([403, "SCOPE_MISSING"]);
  });

  it("a key can't access posts that its owner sees as a resident or as an unverified claimant", async () => {
    const text = { title: "Water", body: "It is off today." };
    const own = await made("/posts", { ...text, buildingId: oak.buildingId });
    const notice = {
      ...text,
      buildingId: elm.buildingId,
      kind: "announcement",
      public: true,
    };
    const forNewcomers = await made("/posts", notice, elm.manager);
    for (const { id } of [own, forNewcomers]) {
      await rest.ok(200, rest.as(manager).get(`/posts/${id}`));
      await rest.ok(404, keyClient.get(`/posts/${id}`));
    }
    await rest.ok(404, keyClient.delete(`/posts/${own.id}`));
    expect(await listIds("/posts")).toEqual([]);
  });

  it.each([
    ["premises", [200, 403, 403]],
    ["finance", [403, 200, 403]],
    ["staff", [403, 403, 200]],
    ["buildings", [200, 200, 200]],
  ])(
    "a key with the scope %s:read gets the statuses %j for units, billing and staff",
    async (area, statuses) => {
      const as = await createKeyClient([`${area}:read`]);
      const answers = await Promise.all(
        ["units", "billing", "staff"].map((part) =>
          as.get(`/buildings/${buildingId}/${part}`),
        ),
      );
      expect(answers.map(({ status }) => status)).toEqual(statuses);
    },
  );

  it("a key gets 401 once its owner no longer manages any of the key's buildings, even if no role change event arrives", async () => {
    const other = await rest.newPerson(admin, "Otto");
    const role = { role: "manager", buildingId };
    await rest.ok(200, rest.as(admin).post(`/users/${other.id}/roles`, role));
    await rest.renew(other);
    const as = await createKeyClient(["tickets:read"], other);
    await world.client
      .db(`${world.env.DB_PREFIX}_iam`)
      .collection("users")
      .updateOne({ email: other.email }, { $set: { roles: [] } });
    expect((await rest.ok(401, as.get("/tickets"))).body.code).toBe("API_KEY_INVALID");
  });
});

it("a key for the premises learns of a danger from a retirement's preview, but not its title", async () => {
  const { id } = await made("/tickets", {
    ...SAMPLE_TICKET,
    unitId,
    title: "I smell gas",
  });
  const client = await createKeyClient(["premises:read"]);
  const preview = client.get(`/buildings/${buildingId}/retirement-preview`);
  expect((await rest.ok(200, preview)).body.openDangers).toEqual([{ id, title: "" }]);
});
