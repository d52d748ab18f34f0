/**
 * Tests business rules that span several services, through the REST API: a building's manager, assignees, moves,
 * emergencies and registration.
 */

import { describe, expect, it } from "@jest/globals";
import type { Body, Person } from "#harness/product";
import { setUpRules } from "../../support/fixtures/wrong-rules.ts";

const {
  rest,
  admin,
  buildingId,
  unitId,
  manager,
  newUnit,
  templatesFor,
  toldOf,
  hire,
  assigned,
  assigneeOf,
  register,
  mailsTo,
} = await setUpRules();

describe("the manager entered in a building's record", () => {
  it("the user entered as the building's manager gets the manager role, and loses it when replaced", async () => {
    const [first, second] = [
      await rest.newPerson(admin, "First"),
      await rest.newPerson(admin, "Second"),
    ];
    const made = {
      name: "Named",
      address: "1 Lime Street",
      timeZone: "Europe/Berlin",
      managerId: first.id,
    };
    const { id } = (await rest.ok(201, rest.as(admin).post("/buildings", made))).body;
    const manages = async (person: Person): Promise<boolean> =>
      (await rest.as(person).get(`/tickets?buildingId=${id}`)).status === 200;
    await rest.whenSettled(() => manages(first), "the first one's role");
    expect(
      await rest.as(first).patch(`/buildings/${id}`, { managerId: second.id }),
    ).toMatchObject({ status: 403 });
    await rest.ok(
      200,
      rest.as(admin).patch(`/buildings/${id}`, { managerId: second.id }),
    );
    await rest.whenSettled(() => manages(second), "the second one's role");
    await toldOf(second, "building_assigned");
    // Losing the role has ended the first manager's session.
    expect((await rest.as(first).get("/users/me")).status).toBe(401);
    expect(await manages(await rest.login(first.email, first.password))).toBe(false);
  });

  it("the role of the building's entered manager can't be revoked, and an unknown user can't be entered as manager", async () => {
    const role = `/users/${manager.id}/roles/manager?buildingId=${buildingId}`;
    expect(await rest.as(admin).delete(role)).toMatchObject({
      status: 409,
      body: { code: "IS_BUILDING_MANAGER" },
    });
    const nobody = { managerId: "0197c8a0-0000-7000-8000-000000000000" };
    expect(await rest.as(admin).patch(`/buildings/${buildingId}`, nobody)).toMatchObject({
      status: 422,
      body: { code: "MANAGER_UNKNOWN" },
    });
  });
});

describe("ticket assignees", () => {
  it("a ticket is unassigned when its assignee loses the staff role, and the manager is notified", async () => {
    const staff = await hire("Gone");
    const id = await assigned(staff);
    await rest.ok(
      204,
      rest.as(admin).delete(`/users/${staff.id}/roles/staff?buildingId=${buildingId}`),
    );
    await rest.settled();
    expect(await assigneeOf(id)).toBeNull();
    await toldOf(manager, "ticket_unassigned");
  });

  it("a ticket is unassigned when its assignee deletes their account, or when a manager clears the assignee", async () => {
    const [deleted, taken] = [await hire("Deleted"), await hire("Taken")];
    const ids = [await assigned(deleted), await assigned(taken)];
    await rest.ok(204, rest.as(deleted).delete("/users/me"));
    await rest.settled();
    expect(await assigneeOf(ids[0] as string)).toBeNull();
    const { body } = await rest.ok(
      200,
      rest.as(manager).post(`/tickets/${ids[1]}/assign`, { assigneeId: null }),
    );
    expect(body.assigneeId).toBeNull();
  });
});

it("the manager is notified of a ticket that has no assignee, and of comments on it", async () => {
  const person = await rest.newPerson(admin, "Unheard");
  await rest.ok(200, rest.as(person).patch("/users/me", { phone: "+4930901821" }));
  await rest.moveIn(person, manager, unitId);
  const about = { category: "plumbing", title: "Damp", description: "A spot." };
  const { id } = (
    await rest.ok(201, rest.as(person).post("/tickets", { unitId, ...about }))
  ).body;
  await toldOf(manager, "ticket_reported");
  const comment = { body: "Now it comes through the ceiling." };
  await rest.ok(201, rest.as(person).post(`/tickets/${id}/comments`, comment));
  await toldOf(manager, "ticket_commented");
  const stairs = await rest.ok(
    201,
    rest.as(manager).post(`/buildings/${buildingId}/common-areas`, { name: "Stairwell" }),
  );
  const seen = async (by: Person) =>
    (await rest.as(by).get(`/tickets/${id}`)).body.reporterContact;
  expect(await seen(manager)).toEqual({ email: person.email, phone: "+4930901821" });
  expect(await seen(person)).toBeUndefined();
  expect((await rest.as(person).get("/users/me")).body.timeZone).toBe("Europe/Berlin");
  const place = { unitId: stairs.body.id };
  expect((await rest.as(person).patch(`/tickets/${id}`, place)).status).toBe(403);
  const moved = await rest.ok(200, rest.as(manager).patch(`/tickets/${id}`, place));
  expect(moved.body).toMatchObject({ ...place, unitName: "Stairwell" });
  const elsewhere = await rest.newBuilding(admin, "Elsewhere");
  const strange = { unitId: elsewhere.unitId };
  expect((await rest.as(manager).patch(`/tickets/${id}`, strange)).status).toBe(404);
});

it("a resident moved to another unit keeps their conversations and phone number, and is notified", async () => {
  const [mover, friend] = [
    await rest.newPerson(admin, "Mover"),
    await rest.newPerson(admin, "Friend"),
  ];
  const [from, to] = [await newUnit("move from"), await newUnit("move to")];
  const entry = { email: mover.email, name: "Mover", phone: "+4930901820" };
  await rest.ok(201, rest.as(manager).post(`/units/${from}/contacts`, entry));
  const { id } = (
    await rest.ok(201, rest.as(mover).post("/residencies", { unitId: from }))
  ).body;
  await rest.moveIn(friend, manager, unitId);
  const participants = { buildingId, participantIds: [friend.id] };
  const talk = await rest.whenSettled(async () => {
    const { status, body } = await rest.as(mover).post("/conversations", participants);
    return status === 201 && body;
  }, "a conversation");
  await rest.ok(200, rest.as(manager).post(`/residencies/${id}/move`, { unitId: to }));
  const ended = await rest.whenSettled(
    async () =>
      (await rest.as(mover).get("/notifications?limit=100")).body.items.find(
        (one: Body) => one.template === "resident_unverified",
      ),
    "the news of the move",
  );
  expect(`${ended.title} ${ended.body}`).toMatch(/move from.*still have access/s);
  const { items } = (
    await rest.as(manager).get(`/buildings/${buildingId}/contacts?unitId=${to}`)
  ).body;
  expect(items).toMatchObject([{ phone: "+4930901820", claimed: true }]);
  const kept = await rest.as(friend).get(`/conversations/${talk.id}`);
  expect(JSON.stringify(kept.body.participants)).toContain(mover.id);
  await rest.ok(
    201,
    rest.as(mover).post(`/conversations/${talk.id}/messages`, { body: "Moved!" }),
  );
});

it("an emergency alert is also e-mailed to residents who await verification, and to listed contacts without an account", async () => {
  const waiting = await rest.newPerson(admin, "Waiting");
  await rest.ok(
    201,
    rest
      .as(waiting)
      .post("/residencies", { unitId: await newUnit("waiting"), relation: "tenant" }),
  );
  const listed = "listed@example.com";
  await rest.ok(
    200,
    rest.as(manager).post(`/buildings/${buildingId}/contacts`, {
      contacts: [{ email: listed, unit: "A1" }],
    }),
  );
  await toldOf(manager, "claim_to_decide");
  const post = {
    buildingId,
    kind: "emergency",
    title: "Gas leak",
    body: "Leave the house.",
  };
  const { id } = (await rest.ok(201, rest.as(manager).post("/posts", post))).body;
  const mailed = async (to: string): Promise<boolean> => {
    const { items } = (
      await rest
        .as(admin)
        .get(`/ops/deliveries?channel=email&to=${encodeURIComponent(to)}`)
    ).body;
    return items.filter(({ subject }: Body) => /Gas leak/.test(subject)).length === 1;
  };
  for (const to of [waiting.email, listed])
    await rest.whenSettled(() => mailed(to), `the e-mail to ${to}`);
  await toldOf(waiting, "emergency");
  // Deleting the post must remove its notification, not leave an empty one.
  await rest.ok(204, rest.as(manager).delete(`/posts/${id}`));
  await rest.settled();
  expect(await templatesFor(waiting)).not.toContain("emergency");
  const { items } = (await rest.as(waiting).get("/notifications?limit=100")).body;
  expect(items.filter(({ title }: Body) => title.trim() === "")).toEqual([]);
});

it("the error for a forbidden ticket status change says whether only staff may make it or the status is final", async () => {
  const person = await rest.newPerson(admin, "Reporter");
  await rest.moveIn(person, manager, unitId);
  const body = {
    unitId,
    category: "plumbing",
    title: "A tap",
    description: "It drips.",
  };
  const { id } = (await rest.ok(201, rest.as(person).post("/tickets", body))).body;
  await rest.ok(
    200,
    rest.as(manager).post(`/tickets/${id}/transitions`, { to: "in_progress" }),
  );
  const step = (to: string) => rest.as(person).post(`/tickets/${id}/transitions`, { to });
  expect((await step("closed")).body.detail).toMatch(
    /only others can change it, to: .*resolved/,
  );
  await rest.ok(
    200,
    rest
      .as(manager)
      .post(`/tickets/${id}/transitions`, { to: "cancelled", reason: "a mistake" }),
  );
  expect((await step("open")).body.detail).toMatch(/this is final/);
});

describe("registration", () => {
  it("registering a taken address looks like a success, e-mails the owner, and leaves their account unchanged", async () => {
    const owner = await rest.newPerson(admin, "Owner");
    const known = await register(owner.email, "Thief");
    const fresh = await register("nobody-yet@example.com", "Thief");
    const shape = ({ status, body }: { status: number; body: Body }) => [
      status,
      Object.keys(body).sort(),
      body.version,
    ];
    expect(shape(known)).toEqual(shape(fresh));
    expect(known.body).toMatchObject({ email: owner.email, displayName: "Thief" });
    expect(known.body.id).not.toBe(owner.id);
    await rest.whenSettled(
      async () =>
        (await mailsTo(owner.email)).some(
          ({ subject }) => subject === "You already have an account",
        ),
      "the e-mail to the owner",
    );
    expect((await rest.login(owner.email, owner.password)).id).toBe(owner.id);
  });

  it("after a verification with the token alone, an e-mail asks for a password", async () => {
    const email = "contested@example.com";
    await rest.ok(201, register(email, "Early"));
    const token = await rest.mailedToken(admin, email);
    await rest.ok(201, register(email, "Late"));
    await rest.settled();
    await rest.ok(200, rest.post("/auth/verify-email", { token }));
    await rest.settled();
    expect((await mailsTo(email)).map(({ subject }) => subject)).toEqual([
      "Choose your password",
      "Verify your e-mail address",
      "Verify your e-mail address",
    ]);
  });
});
