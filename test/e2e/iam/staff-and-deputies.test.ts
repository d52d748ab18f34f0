/**
 * Tests what a building's manager can do without an administrator: manage staff, read the audit log, and name deputies.
 */

import { describe, expect, it } from "@jest/globals";
import { allServices, type Body, type Person } from "#harness/product";
import { DAY_MS, setUpOnboarding } from "../../support/fixtures/onboarding.ts";

const { clock, rest, admin, home, manager } = await setUpOnboarding(allServices);

const path = (rest: string): string => `/buildings/${home.buildingId}/${rest}`;
const grant = (person: Person, role: string, buildingId = home.buildingId) =>
  rest.ok(200, rest.as(admin).post(`/users/${person.id}/roles`, { role, buildingId }));

describe("managing staff", () => {
  it("a manager of two buildings can add one building's staff member to the other building, but can't add an unknown user", async () => {
    const cara = await rest.newPerson(admin, "Cara");
    const both = await rest.newPerson(admin, "Both");
    const elm = await rest.newBuilding(admin, "Elm");
    for (const { buildingId } of [home, elm]) await grant(both, "manager", buildingId);
    await rest.renew(both);
    const appoint = ({ buildingId }: { buildingId: string }) =>
      rest
        .as(both)
        .call("PUT", `/buildings/${buildingId}/staff/${cara.id}`, { role: "staff" });
    expect((await appoint(elm)).status).toBe(404);
    await grant(cara, "staff");
    expect((await appoint(elm)).body).toMatchObject({
      userId: cara.id,
      roles: ["staff"],
    });
  });

  it("a manager can appoint a resident as staff, and a dismissal takes effect immediately", async () => {
    const ann = await rest.newPerson(admin, "Ann");
    const appoint = () =>
      manager().call("PUT", path(`staff/${ann.id}`), { role: "staff" });
    expect((await appoint()).status).toBe(404);
    await rest.moveIn(ann, home.manager, home.unitId);
    expect((await appoint()).body).toMatchObject({
      userId: ann.id,
      displayName: "Ann",
      roles: ["staff"],
    });
    // The new role works with the token that Ann already has.
    expect((await rest.as(ann).get(path("units"))).status).toBe(200);
    expect(
      (await manager().get(path("staff"))).body.items.map(
        ({ userId }: { userId: string }) => userId,
      ),
    ).toEqual(expect.arrayContaining([ann.id, home.manager.id]));
    await rest.ok(204, manager().delete(path(`staff/${ann.id}`)));
    expect((await rest.as(ann).get(path("units"))).status).toBe(401);
    expect((await manager().delete(path(`staff/${ann.id}`))).status).toBe(404);
  });

  it("a manager can't change manager roles, including their own, or list another building's staff", async () => {
    const second = await rest.newPerson(admin, "Second");
    await grant(second, "manager");
    expect((await manager().delete(path(`staff/${second.id}`))).status).toBe(404);
    expect((await manager().delete(path(`staff/${home.manager.id}`))).body.code).toBe(
      "OWN_ROLE",
    );
    expect(
      (await manager().call("PUT", path(`staff/${second.id}`), { role: "manager" }))
        .status,
    ).toBe(422);
    const oak = await rest.newBuilding(admin, "Oak");
    expect((await manager().get(`/buildings/${oak.buildingId}/staff`)).status).toBe(404);
  });
});

describe("manager's audit log", () => {
  it("records changes to the building, units, codes and contacts with their author, and without secrets", async () => {
    const unit = await rest.ok(201, manager().post(path("units"), { name: "Audit 1" }));
    const id = unit.body.id;
    await rest.ok(200, manager().patch(`/units/${id}`, { floor: 3 }));
    const code = await rest.ok(201, manager().post(`/units/${id}/codes`, {}));
    await rest.ok(204, manager().delete(`/units/${id}/codes/${code.body.id}`));
    await rest.ok(
      201,
      manager().post(`/units/${id}/contacts`, {
        email: "dora@example.com",
        name: "Dora",
        invite: true,
      }),
    );
    await rest.ok(
      200,
      manager().patch(`/buildings/${home.buildingId}`, { address: "2 Lime Street" }),
    );
    await rest.ok(
      200,
      manager().post(`/units/${id}/retire`, { affected: { contacts: 1 } }),
    );
    const wanted = [
      "unit.created",
      "unit.updated",
      "unit_code.created",
      "unit_code.revoked",
      "contact_list.updated",
      "invitation.created",
      "building.updated",
      "unit.retired",
    ];
    const entries = await rest.whenSettled(async () => {
      const { items } = (await manager().get(path("audit?limit=50"))).body;
      const since = items.filter(({ at }: { at: string }) => at >= unit.body.createdAt);
      const loggedActions = new Set(
        since.map(({ action }: { action: string }) => action),
      );
      return wanted.every((action) => loggedActions.has(action)) && since;
    }, "the entries");
    for (const entry of entries)
      expect(entry).toMatchObject({
        actorId: home.manager.id,
        actorName: "Lime-manager",
      });
    expect(
      entries.find(({ action }: { action: string }) => action === "unit.updated").detail,
    ).toEqual({
      unitId: id,
      name: "Audit 1",
      changed: ["floor"],
    });
    const text = JSON.stringify(entries);
    for (const secret of [code.body.code, "dora", "Dora"])
      expect(text).not.toContain(secret);
    const only = (await manager().get(path("audit?action=unit.retired"))).body.items;
    expect(only).toHaveLength(1);
    const counts = (await manager().get(path("counts"))).body.items;
    expect(counts).toContainEqual({
      day: expect.any(String),
      eventType: "unit.retired",
      count: 1,
    });
  });

  it("the delivery log shows only announcement deliveries, without their text", async () => {
    const post = {
      buildingId: home.buildingId,
      kind: "announcement",
      title: "Water",
      body: "It is off until noon.",
    };
    const { body } = await rest.ok(201, manager().post("/posts", post));
    const rows = await rest.whenSettled(async () => {
      const { items } = (await manager().get(path("deliveries?status=sent"))).body;
      return items.length > 0 && items;
    }, "the deliveries");
    for (const row of rows)
      expect(row).toMatchObject({
        template: "announcement",
        subject: { type: "post", id: body.id },
      });
    expect(JSON.stringify(rows)).not.toContain("noon");
  });
});

describe("deputy managers", () => {
  const inDays = (days: number): string =>
    new Date(clock().getTime() + days * DAY_MS).toISOString();
  const waitForNotification = (person: Person, template: string) =>
    rest.whenSettled(
      async () =>
        (await rest.as(person).get("/notifications")).body.items.find(
          (one: Body) => one.template === template,
        ),
      `${template} for ${person.email}`,
    );
  const manages = async (person: Person, buildingId: string): Promise<boolean> =>
    (await rest.as(person).get(`/buildings/${buildingId}/staff`)).status === 200;

  it("a deputy has a manager's rights and notifications only while appointed, and keeps their other roles afterwards", async () => {
    const fir = await rest.newBuilding(admin, "Fir");
    await grant(home.manager, "manager", fir.buildingId);
    const dora = await rest.newPerson(admin, "Deputy");
    await grant(dora, "staff");
    await rest.renew(home.manager, dora);
    const buildingIds = [home.buildingId, fir.buildingId];
    const holiday = { userId: dora.id, buildingIds, from: inDays(1), to: inDays(8) };
    const name = (more: object = {}) =>
      manager().post("/deputies", { ...holiday, ...more });
    expect((await name({ to: inDays(200) })).body.code).toBe("DEPUTY_PERIOD");
    const { id } = (await rest.ok(201, name())).body;
    expect((await name()).body.code).toBe("DEPUTY_EXISTS");
    expect((await waitForNotification(dora, "deputy_named")).title).toContain(
      "Fir, Lime",
    );
    expect(await manages(dora, fir.buildingId)).toBe(false);

    await clock.advance(DAY_MS + 1_000);
    await rest.renew(admin, home.manager, fir.manager, dora);
    await rest.whenSettled(() => manages(dora, fir.buildingId), "the first day");
    const newcomer = await rest.newPerson(admin, "Nina");
    const asked = { buildingId: fir.buildingId, unitName: "A1" };
    const claim = await rest.ok(201, rest.as(newcomer).post("/residencies", asked));
    await waitForNotification(dora, "claim_to_decide");
    await rest.ok(200, rest.as(dora).post(`/residencies/${claim.body.id}/verify`));
    const exported = await rest.ok(200, rest.as(dora).get("/users/me/export"));
    expect(exported.body.deputies).toMatchObject([{ id, status: "active" }]);
    // A deputy can neither extend her term nor name another deputy.
    expect(
      (await rest.as(dora).patch(`/deputies/${id}`, { to: inDays(30) })).body.code,
    ).toBe("OWN_ROLE");
    const friend = { ...holiday, userId: newcomer.id };
    expect((await rest.as(dora).post("/deputies", friend)).body.code).toBe(
      "DEPUTY_OF_DEPUTY",
    );

    await clock.advance(7 * DAY_MS);
    await rest.renew(admin, home.manager, fir.manager);
    const isOver = async () => (await manager().get("/deputies")).body.items.length === 0;
    await rest.whenSettled(isOver, "the last day");
    await rest.renew(dora);
    for (const buildingId of buildingIds)
      expect(await manages(dora, buildingId)).toBe(false);
    expect((await rest.as(dora).get(path("units"))).status).toBe(200);
    await waitForNotification(dora, "deputy_ended");
    await waitForNotification(home.manager, "deputy_ended");
    const steps = await rest.whenSettled(async () => {
      const { items } = (
        await rest.as(fir.manager).get(`/buildings/${fir.buildingId}/audit`)
      ).body;
      const found = items.filter(({ detail }: Body) => detail.userId === dora.id);
      return found.length === 2 && found;
    }, "both changes in the audit log");
    expect(steps).toMatchObject([
      { actorId: "system:iam", detail: { change: "revoked" } },
      { actorId: home.manager.id, detail: { change: "granted", until: holiday.to } },
    ]);
  });

  it("a deputy keeps the manager role when a second appointment begins exactly as the first ends", async () => {
    const gil = await rest.newPerson(admin, "Gil");
    const between = inDays(1);
    const name = (from: string, to: string) =>
      rest.as(admin).post("/deputies", {
        userId: gil.id,
        buildingIds: [home.buildingId],
        from,
        to,
      });
    // The timers that end the first term and start the second are due at the same time, and may run in either order.
    await rest.ok(201, name(between, inDays(2)));
    await rest.ok(201, name(inDays(0), between));
    await clock.advance(DAY_MS + 1_000);
    await rest.renew(admin, home.manager);
    const left = async () => (await manager().get("/deputies")).body.items.length === 1;
    await rest.whenSettled(left, "the end of the first holiday");
    await rest.renew(gil);
    await rest.whenSettled(() => manages(gil, home.buildingId), "the second holiday");
  });

  it("ending an appointment early removes the deputy's rights, unless they were made a permanent manager", async () => {
    const [eve, finn] = [
      await rest.newPerson(admin, "Eve"),
      await rest.newPerson(admin, "Finn"),
    ];
    const buildingIds = [home.buildingId];
    const ids: string[] = [];
    for (const { id: userId } of [eve, finn]) {
      const unknown = { userId, buildingIds, to: inDays(5) };
      expect((await manager().post("/deputies", unknown)).status).toBe(404);
      const named = await rest.ok(201, rest.as(admin).post("/deputies", unknown));
      expect(named.body.status).toBe("active");
      ids.push(named.body.id);
    }
    // The deputy role works with the tokens that the users already have.
    expect(await manages(eve, home.buildingId)).toBe(true);
    await grant(finn, "manager");
    for (const id of ids) await rest.ok(204, manager().delete(`/deputies/${id}`));
    expect((await rest.as(eve).get(path("staff"))).status).toBe(401);
    await rest.renew(eve, finn);
    expect(await manages(eve, home.buildingId)).toBe(false);
    expect(await manages(finn, home.buildingId)).toBe(true);
  });
});
