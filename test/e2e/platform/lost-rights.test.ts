/**
 * Tests that invitations, codes, keys and webhooks stop working when their creator loses the role that allowed creating
 * them.
 */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, newId } from "#backbone/basics";
import { type Body, type Person, PNG } from "#harness/product";
import { deleteOrphanedInvitations } from "../../../services/iam/migrations/delete-orphaned-invitations.ts";
import { scheduleMissedWithdrawals } from "../../../services/notifications/migrations/missed-withdrawals.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { newStaff, openHouse } from "../../support/fixtures/product.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { Receiver } from "../../support/receiver.ts";

const { clock, world, broker, rest, admin, buildingId, unitId, manager, receiver } =
  await setUp(async (defer) => {
    const receiver = await Receiver.start();
    defer(() => receiver.stop());
    const settings = {
      WEBHOOKS_TO_PRIVATE_NETWORKS: true,
      RATE_LIMIT_AUTH_PER_MINUTE: 10_000,
    };
    return { ...(await openHouse(defer, settings)), receiver };
  });

const house = `/buildings/${buildingId}`;
const buildingIds = [buildingId];
const inDays = (days: number): Date => new Date(clock().getTime() + days * DAY_MS);
const create = async (
  by: { token: string },
  path: string,
  body: object = {},
): Promise<Body> => (await rest.ok(201, rest.as(by).post(path, body))).body;
const read = async (path: string): Promise<Body> =>
  (await rest.ok(200, rest.as(manager).get(path))).body;
const newPerson = (name: string) =>
  rest.newPerson(admin, `${name}-${newId().slice(-12)}`);

/** Makes the person a deputy, and returns a function that ends their term. */
async function deputise(person: Person, by = admin): Promise<() => Promise<void>> {
  const { id } = await create(by, "/deputies", {
    userId: person.id,
    buildingIds,
    to: inDays(7),
  });
  await rest.renew(person);
  return async () => {
    await rest.ok(204, rest.as(manager).delete(`/deputies/${id}`));
    await rest.settled();
    await rest.renew(person);
  };
}
const fetchInvitationToken = async (id: string): Promise<string> =>
  ((await broker.call("iam.invitationToken", { id })) as Body).token;
const isInvitationValid = async (token: string): Promise<boolean> =>
  (await rest.post("/auth/show-invitation", { token })).status === 200;
const db = (service: string) => world.client.db(`${world.env.DB_PREFIX}_${service}`);
const inviteResident = async (by: Person, email: string): Promise<string> => {
  await create(by, `/units/${unitId}/contacts`, { email, invite: true });
  const contact = await db("residency").collection("contacts").findOne({ email });
  return fetchInvitationToken(contact?.invitation.id);
};
const inviteStaff = async (by: Person, email: string): Promise<string> => {
  const asked = rest.as(by).post(`${house}/staff-invitations`, { email, role: "staff" });
  return fetchInvitationToken((await rest.ok(201, asked)).body.id);
};
const createEndpoint = async (by: { token: string }): Promise<string> => {
  const asked = { url: receiver.url, buildingIds, eventTypes: ["ticket.created"] };
  return `/webhook-endpoints/${(await create(by, "/webhook-endpoints", asked)).id}`;
};
const readDisabledReasons = async (...paths: string[]) =>
  Promise.all(paths.map(async (path) => (await read(path)).disabledBecause));
const newKey = (by: Person, scope: string) =>
  create(by, "/api-keys", { name: "Monitor", buildingIds, scopes: [scope] });

const dora = await setUp(() => newPerson("Dora"));

describe("end of a deputy manager's appointment, and other losses of rights", () => {
  it("disables only the webhook endpoints whose URL or secret the deputy has set", async () => {
    const [redirected, rotated, touched] = [
      await createEndpoint(manager),
      await createEndpoint(manager),
      await createEndpoint(manager),
    ];
    const end = await deputise(dora);
    const as = rest.as(dora);
    const own = await createEndpoint(dora);
    await rest.ok(200, as.patch(redirected, { url: `${receiver.url}/dora` }));
    await rest.ok(200, rest.as(manager).post(`${redirected}/secret`));
    await rest.ok(200, as.post(`${rotated}/secret`));
    await rest.ok(
      200,
      as.patch(touched, { url: receiver.url, eventTypes: ["ticket.closed"] }),
    );
    await end();
    expect(await readDisabledReasons(own, redirected, rotated, touched)).toEqual([
      "owner_not_manager",
      "owner_not_manager",
      "secret_exposed",
      null,
    ]);
  });

  it("revokes the deputy's API key, and a second appointment doesn't restore it", async () => {
    const end = await deputise(dora);
    const program = rest.as({ token: (await newKey(dora, "tickets:read")).key });
    await rest.ok(200, program.get("/tickets"));
    await end();
    const endAgain = await deputise(dora);
    await rest.ok(401, program.get("/tickets"));
    await endAgain();
  });

  it("invalidates the deputy's invitations, but not the manager's", async () => {
    const end = await deputise(dora);
    const tokens = [
      await inviteStaff(dora, "friend@example.com"),
      await inviteResident(dora, "cousin@example.com"),
      await inviteStaff(manager, "caretaker@example.com"),
      await inviteResident(manager, "tenant@example.com"),
    ];
    expect(await Promise.all(tokens.map(isInvitationValid))).toEqual([
      true,
      true,
      true,
      true,
    ]);
    await end();
    expect(await Promise.all(tokens.map(isInvitationValid))).toEqual([
      false,
      false,
      true,
      true,
    ]);
  });

  it("tells the manager whom to invite again, and the repeated invitation works", async () => {
    const listNotices = async () =>
      (await read("/notifications?limit=100")).items.filter(
        ({ template }) => template === "invitations_lapsed",
      );
    const before = (await listNotices()).length;
    const end = await deputise(dora);
    for (const [name, by] of [
      ["Lapse 1", dora],
      ["Lapse 2", manager],
    ]) {
      const { id } = await create(manager, `${house}/units`, { name });
      await create(by, `/units/${id}/contacts`, {
        email: "new@example.com",
        invite: true,
      });
    }
    const email = "colleague@example.com";
    const oldToken = await inviteStaff(dora, email);
    await end();
    const bodies = (await listNotices()).map(({ body }) => body);
    expect(bodies).toHaveLength(before + 2);
    expect(bodies.slice(0, 2).sort()).toEqual([
      expect.stringContaining("People → Staff shows whom to invite again"),
      expect.stringContaining("has ended: Lapse 1. Under People"),
    ]);
    const findInvitation = async (query) =>
      (await read(`${house}/staff-invitations${query}`)).items.find(
        (item) => item.email === email,
      );
    expect(await findInvitation("")).toBeUndefined();
    expect(await findInvitation("?withLapsed=true")).toMatchObject({ isLapsed: true });
    const newToken = await inviteStaff(manager, email);
    expect(await Promise.all([oldToken, newToken].map(isInvitationValid))).toEqual([
      false,
      true,
    ]);

    await (await deputise(dora))();
    expect(await listNotices()).toHaveLength(before + 2);
  });

  it("revokes the deputy's access codes, but not the manager's", async () => {
    const end = await deputise(dora);
    const codes = `/units/${unitId}/codes`;
    const [theirs, kept] = [await create(dora, codes), await create(manager, codes)];
    await end();
    const as = rest.as(await newPerson("Ned"));
    expect((await as.post("/residencies", { code: theirs.code })).body.code).toBe(
      "CODE_INVALID",
    );
    expect((await as.post("/residencies", { code: kept.code })).body.status).toBe(
      "verified",
    );
  });

  it("contacts that the deputy added are kept, but no longer verify a resident automatically until a manager invites them", async () => {
    const end = await deputise(dora);
    const { id: flat } = await create(manager, `${house}/units`, { name: "B1" });
    const { id } = await create(dora, `/units/${flat}/contacts`, { email: dora.email });
    await end();
    expect(await read(`/contacts/${id}`)).toMatchObject({
      email: dora.email,
      lapsed: true,
    });
    const as = rest.as(dora);
    expect((await as.get("/residencies/offers")).body.items).toEqual([]);
    expect((await create(dora, "/residencies", { unitId: flat })).status).toBe("pending");
    const invited = await rest.as(manager).post(`/contacts/${id}/invite`);
    expect(invited.body.lapsed).toBe(false);
    expect((await create(dora, "/residencies", { unitId: flat })).status).toBe(
      "verified",
    );
  });

  it("withdraws the deputy's scheduled announcements, but not the manager's", async () => {
    const end = await deputise(dora);
    const notice = {
      buildingId,
      kind: "announcement",
      title: "Water",
      body: "It is off.",
      publishAt: inDays(30),
    };
    const posts = [
      await create(dora, "/posts", notice),
      await create(manager, "/posts", notice),
    ];
    await end();
    const [theirs, kept] = await Promise.all(posts.map(({ id }) => read(`/posts/${id}`)));
    expect([theirs.status, kept.status]).toEqual(["removed", posts[1].status]);
  });
});

it("a deputy can neither send a staff invitation to themselves nor accept one that they sent", async () => {
  const otto = await newPerson("Otto");
  const end = await deputise(otto);
  const own = { email: otto.email, role: "staff" };
  expect((await rest.as(otto).post(`${house}/staff-invitations`, own)).body.code).toBe(
    "OWN_ROLE",
  );
  const email = "otto@example.org";
  const token = await inviteStaff(otto, email);
  await db("iam")
    .collection("users")
    .updateOne({ email: otto.email }, { $set: { email } });
  otto.email = email;
  expect((await rest.post("/auth/accept-invitation", { token })).body.code).toBe(
    "OWN_ROLE",
  );
  await end();
});

it("when an administrator loses the role, the deputy appointments, invitations, codes and API keys they created end too", async () => {
  const [ada, deputy] = await Promise.all([newPerson("Ada"), newPerson("Dan")]);
  await rest.ok(200, rest.as(admin).post(`/users/${ada.id}/roles`, { role: "admin" }));
  await rest.renew(ada);
  await deputise(deputy, ada);
  const token = await inviteStaff(ada, "helper@example.com");
  const { id } = await create(ada, `/units/${unitId}/codes`);
  await newKey(ada, "tickets:read");
  await rest.ok(204, rest.as(admin).delete(`/users/${ada.id}/roles/admin`));
  await rest.settled();
  await rest.renew(ada, deputy);
  await rest.ok(403, rest.as(deputy).get(`${house}/staff`));
  expect(await isInvitationValid(token)).toBe(false);
  expect((await read(`/units/${unitId}/codes`)).items[0]).toMatchObject({
    id,
    revoked: true,
  });
  expect((await rest.as(ada).get("/api-keys")).body.items).toEqual([]);
});

it("deleting an account revokes the access codes and invitations it created", async () => {
  const gina = await newPerson("Gina");
  await deputise(gina);
  const tokens = [
    await inviteStaff(gina, "gardener@example.com"),
    await inviteResident(gina, "guest@example.com"),
  ];
  const { id } = await create(gina, `/units/${unitId}/codes`);
  await rest.ok(204, rest.as(gina).delete("/users/me"));
  await rest.settled();
  expect(await Promise.all(tokens.map(isInvitationValid))).toEqual([false, false]);
  expect((await read(`/units/${unitId}/codes`)).items[0]).toMatchObject({
    id,
    revoked: true,
  });
});

it("deleting an API key disables the webhook endpoints it created, unless a manager has taken them over", async () => {
  const { id, key: token } = await newKey(manager, "webhook-endpoints:write");
  const [left, taken] = [
    await createEndpoint({ token }),
    await createEndpoint({ token }),
  ];
  await rest.ok(200, rest.as(manager).patch(taken, { status: "active" }));
  await rest.ok(204, rest.as(manager).delete(`/api-keys/${id}`));
  expect(await readDisabledReasons(left, taken)).toEqual(["key_ended", null]);
});

it("an unused invitation is invalid after the resident's residency is revoked", async () => {
  const ann = await newPerson("Ann");
  const token = await inviteResident(manager, ann.email);
  await rest.moveIn(ann, manager, unitId);
  const [{ id }] = (await rest.as(ann).get("/residencies")).body.items;
  await rest.ok(
    200,
    rest.as(manager).post(`/residencies/${id}/revoke`, { reason: "Gone." }),
  );
  expect((await rest.post("/auth/accept-invitation", { token })).body.code).toBe(
    "INVITATION_INVALID",
  );
});

it("an unused staff invitation is invalid after the invitee is granted a role and loses it again", async () => {
  const sam = await newPerson("Sam");
  const token = await inviteStaff(manager, sam.email);
  await rest.ok(
    200,
    rest.as(admin).post(`/users/${sam.id}/roles`, { role: "manager", buildingId }),
  );
  await rest.ok(
    204,
    rest.as(admin).delete(`/users/${sam.id}/roles/manager?buildingId=${buildingId}`),
  );
  expect(await isInvitationValid(token)).toBe(false);
});

it("administrators can't reset their own second factor", async () => {
  const { body } = await rest
    .as(admin)
    .post(`/users/${admin.id.toUpperCase()}/second-factor/reset`);
  expect(body.code).toBe("OWN_SECOND_FACTOR");
});

it("the migration deletes only the stored staff invitations whose sender is not a manager", async () => {
  const emails = ["stale@example.com", "fresh@example.com"];
  const tokens = await Promise.all(emails.map((email) => inviteStaff(manager, email)));
  await db("iam")
    .collection("staff_invitations")
    .updateOne({ email: emails[0] }, { $set: { invitedBy: dora.id } });
  await deleteOrphanedInvitations(db("iam"));
  expect(await Promise.all(tokens.map(isInvitationValid))).toEqual([false, true]);
});

describe("invitations for the manager role", () => {
  const path = `${house}/staff-invitations`;
  const invite = (by: Person, email: string) =>
    rest.as(by).post(path, { email, role: "manager" });

  it("only administrators can send or withdraw a manager invitation, and its role remains when a deputy appointment ends", async () => {
    const mia = await newPerson("Mia");
    const end = await deputise(mia);
    await rest.ok(403, invite(manager, mia.email));
    const { id } = (await rest.ok(201, invite(admin, mia.email))).body;
    await rest.ok(403, rest.as(manager).delete(`${path}/${id}`));
    await rest.ok(403, rest.as(manager).post(path, { email: mia.email, role: "staff" }));
    await rest.ok(
      200,
      rest.post("/auth/accept-invitation", { token: await fetchInvitationToken(id) }),
    );
    await end();
    await rest.ok(200, rest.as(mia).get(`${house}/people`));
  });

  it("the invitation ends with the invitee's last role in the building", async () => {
    const cat = await newPerson("Cat");
    const roles = `/users/${cat.id}/roles`;
    for (const role of ["staff", "provider"])
      await rest.ok(200, rest.as(admin).post(roles, { role, buildingId }));
    const { id } = (await rest.ok(201, invite(admin, cat.email))).body;
    const token = await fetchInvitationToken(id);
    await rest.ok(
      204,
      rest.as(admin).delete(`${roles}/provider?buildingId=${buildingId}`),
    );
    expect(await isInvitationValid(token)).toBe(true);
    await rest.ok(204, rest.as(manager).delete(`${house}/staff/${cat.id}`));
    expect(await isInvitationValid(token)).toBe(false);
  });

  it("the invitation is invalid once its sender is demoted from administrator to manager", async () => {
    const ada = await newPerson("Ada");
    for (const grant of [{ role: "admin" }, { role: "manager", buildingId }])
      await rest.ok(200, rest.as(admin).post(`/users/${ada.id}/roles`, grant));
    await rest.renew(ada);
    const { id } = (await rest.ok(201, invite(ada, "next@example.com"))).body;
    await rest.ok(204, rest.as(admin).delete(`/users/${ada.id}/roles/admin`));
    expect(await isInvitationValid(await fetchInvitationToken(id))).toBe(false);
  });
});

describe("notifications after losing access", () => {
  const report = (by: Person, title: string) =>
    create(by, "/tickets", { unitId, category: "other", title, description: title });
  async function readEverything(person: Person): Promise<string> {
    await rest.settled();
    await rest.renew(person);
    const answers = ["/notifications", "/users/me/export"].map(
      async (path) => (await rest.ok(200, rest.as(person).get(path))).body,
    );
    return JSON.stringify(await Promise.all(answers));
  }

  it("a dismissed caretaker who lives in the building keeps notifications about their own tickets, but not about others' tickets", async () => {
    const carl = await newStaff(rest, admin, "Carl-dismissed", buildingId);
    await rest.moveIn(carl, manager, unitId);
    await report(manager, "The key is under the mat");
    await report(carl, "My ladder is broken");
    expect(await readEverything(carl)).toContain("under the mat");
    await rest.ok(204, rest.as(manager).delete(`${house}/staff/${carl.id}`));
    expect(await readEverything(carl)).not.toContain("under the mat");
    const { body } = await rest.as(carl).get("/notifications");
    expect(JSON.stringify(body)).toContain("My ladder");
  });

  it("a former deputy loses the notification about a booking series that needed approval", async () => {
    const [dora, ben] = [await newPerson("Dora-approves"), await newPerson("Ben-books")];
    await rest.moveIn(ben, manager, unitId);
    const end = await deputise(dora);
    await rest.settled();
    const { id: resourceId } = await create(manager, `${house}/resources`, {
      name: "Orangery",
      kind: "room",
      unit: "hour",
      needsApproval: true,
      openingHours: [{ days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" }],
    });
    const [from, to] = [12, 13].map(
      (hour) => new Date(inDays(2).setUTCHours(hour, 0, 0, 0)),
    );
    await create(ben, "/booking-series", {
      resourceId,
      from,
      to,
      every: "day",
      count: 2,
    });
    expect(await readEverything(dora)).toContain("Orangery");
    await end();
    expect(await readEverything(dora)).not.toContain("Orangery");
  });

  it("a resident loses the notification about a document that is now restricted to managers", async () => {
    const eve = await newPerson("Eve");
    await rest.moveIn(eve, manager, unitId);
    const path = `${house}/documents?name=a.png&title=Minutes&kind=other&audience=residents&tell=true`;
    const sent = rest.as(manager).post(path, PNG, { "content-type": "image/png" });
    const { id } = (await rest.ok(201, sent)).body;
    expect(await readEverything(eve)).toContain("Minutes");
    await rest.ok(
      200,
      rest.as(manager).patch(`/documents/${id}`, { audience: "managers" }),
    );
    expect(await readEverything(eve)).not.toContain("Minutes");
  });

  it("a former deputy loses notifications meant for managers, even if the appointment ended under release 1.0.0", async () => {
    const [dan, claimant] = [await newPerson("Dan"), await newPerson("Zebulon")];
    const end = await deputise(dan);
    await rest.settled();
    await create(claimant, "/residencies", { unitId });
    const audience = { type: "role", roles: ["manager"] };
    await create(manager, "/posts", {
      buildingId,
      audience,
      kind: "announcement",
      title: "Lawsuit",
      body: "On Monday.",
    });
    const before = await readEverything(dan);
    for (const word of ["Zebulon", "Lawsuit"]) expect(before).toContain(word);
    const stored = db("notifications").collection("notifications");
    const old = await stored.find({ userId: dan.id, channel: "in_app" }).toArray();
    await end();
    expect(await readEverything(dan)).not.toMatch(/Zebulon|Lawsuit/);

    for (const doc of old) await stored.replaceOne({ _id: doc._id }, doc);
    await db("notifications")
      .collection("people")
      .updateMany({ _id: dan.id }, { $unset: { hasLostRights: 1 } });
    await migrate(broker.backbone, "notifications", scheduleMissedWithdrawals);
    expect(await readEverything(dan)).not.toMatch(/Zebulon|Lawsuit/);
  });
});

it("an API key with the scope `premises:read` can list people, but can't see their balances", async () => {
  const { key } = await newKey(manager, "premises:read");
  await rest.ok(200, rest.as({ token: key }).get(`${house}/people`));
  await rest.ok(403, rest.as({ token: key }).get(`${house}/people?billing=true`));
});
