/**
 * Tests when tickets are due: service hours by weekday, public holidays, custom targets, and escalation of overdue
 * tickets.
 */
import { describe, expect, it } from "@jest/globals";
import { createTestClock } from "#harness/clock";
import {
  type Body,
  createProductWorld,
  type Person,
  startProduct,
} from "#harness/product";
import { setUp } from "../../support/fixtures/set-up.ts";

const HOUR_MS = 3_600_000;
/** The tests begin on the day before Good Friday at 15:00 in Berlin, three hours before closing. */
const START_TIME = Date.parse("2027-03-25T14:00:00Z");

const clock = createTestClock();

const { rest, admin, manager, resident, buildingId, unitId } = await setUp(
  async (defer) => {
    const world = await createProductWorld();
    defer(() => world.dispose());
    clock.jump(START_TIME - Date.now());
    const { rest } = await startProduct(world, { clock, services: ["tickets"] });
    const admin = await rest.admin();
    const { buildingId, unitId, manager } = await rest.newBuilding(admin, "Lime");
    const resident = await rest.newPerson(admin, "Ann");
    await rest.moveIn(resident, manager, unitId);
    await clock.setAhead(START_TIME - Date.now());
    return { rest, admin, manager, resident, buildingId, unitId };
  },
);

describe("service hours", () => {
  const report = async (): Promise<Body> => {
    const sent = { unitId, category: "other", title: "A tap", description: "It drips." };
    const { body } = await rest.ok(201, rest.as(resident).post("/tickets", sent));
    return (
      await rest.ok(
        200,
        rest.as(manager).patch(`/tickets/${body.id}`, { priority: "urgent" }),
      )
    ).body;
  };
  const updateServiceHours = (changes: object) =>
    rest.as(manager).patch(`/buildings/${buildingId}/service`, changes);
  /** Waits until the ticket is due in the given hour. Minutes are ignored, because some have passed since START_TIME. */
  const becomesDue = (id: string, hour: string) =>
    rest.whenSettled(
      async () =>
        (await rest.as(manager).get(`/tickets/${id}`)).body.dueAt.startsWith(hour) ||
        undefined,
      `the ticket to be due at ${hour}`,
    );
  const login = async () => {
    await rest.renew(admin, resident, manager);
  };

  it("changing the holidays, opening hours, closed days or SLA targets recalculates the due time of open tickets", async () => {
    const { id, dueAt } = await report();
    expect(dueAt).toMatch(/^2027-03-26T08/);
    const { body: service } = await rest.ok(
      200,
      updateServiceHours({ holidays: { country: "DE", region: "BY" } }),
    );
    expect(service.closedDays.slice(0, 2)).toEqual([
      { date: "2027-03-26", name: "Karfreitag" },
      { date: "2027-03-29", name: "Ostermontag" },
    ]);
    await becomesDue(id, "2027-03-30T07");
    const weekdays = { days: [1, 2, 3, 4, 5], from: "08:00", to: "18:00" };
    await rest.ok(
      200,
      updateServiceHours({ week: [weekdays, { days: [6], from: "09:00", to: "13:00" }] }),
    );
    await becomesDue(id, "2027-03-27T09");
    await rest.ok(
      200,
      updateServiceHours({
        days: [{ date: "2020-03-27", yearly: true, hours: [], note: "Cleaning" }],
      }),
    );
    await becomesDue(id, "2027-03-30T07");
    expect((await report()).dueAt).toMatch(/^2027-03-30T07/);
    const target = { first_response: 1, solution: 2 };
    await rest.ok(
      200,
      updateServiceHours({
        targets: { urgent: target, high: target, normal: target, low: target },
      }),
    );
    await becomesDue(id, "2027-03-25T16");
    const { items } = (await rest.as(resident).get(`/tickets/${id}/history`)).body;
    expect(items[0]).toMatchObject({
      actorName: "System",
      reason: "The building's service hours or targets have changed.",
    });
  });

  it("the building's business hours apply if no service hours are set", async () => {
    await rest.ok(
      200,
      updateServiceHours({ holidays: null, week: null, days: [], targets: null }),
    );
    const { id, dueAt } = await report();
    expect(dueAt).toMatch(/^2027-03-26T08/);
    const businessHours = { days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" };
    await rest.ok(
      200,
      rest.as(manager).patch(`/buildings/${buildingId}`, { businessHours }),
    );
    await becomesDue(id, "2027-03-25T18");
  });

  it("rejects overlapping hours, and an unknown holiday country or region", async () => {
    const tuesday = (from: string, to: string) => ({ days: [2], from, to });
    expect(
      await updateServiceHours({
        week: [tuesday("08:00", "12:00"), tuesday("11:00", "13:00")],
      }),
    ).toMatchObject({
      status: 422,
      body: { code: "HOURS_WRONG", errors: [{ path: "/week" }] },
    });
    expect(await updateServiceHours({ holidays: { country: "XX" } })).toMatchObject({
      status: 422,
      body: { code: "HOLIDAYS_UNKNOWN", errors: [{ path: "/holidays/country" }] },
    });
    expect(
      await updateServiceHours({ holidays: { country: "DE", region: "ZZ" } }),
    ).toMatchObject({
      status: 422,
      body: { errors: [{ path: "/holidays/region" }] },
    });
  });

  it("an overdue ticket is escalated to the next level after the configured working hours, unless it is resolved", async () => {
    const businessHours = { days: [1, 2, 3, 4, 5], from: "08:00", to: "18:00" };
    await rest.ok(
      200,
      rest.as(manager).patch(`/buildings/${buildingId}`, { businessHours }),
    );
    const levels = [
      { afterHours: 0, to: "manager" },
      { afterHours: 12, to: "admin" },
    ];
    await rest.ok(200, updateServiceHours({ escalation: levels }));
    const late = await report();
    await becomesDue(late.id, "2027-03-26T08");
    const countOverdueAlerts = async (person: Person, id: string): Promise<number> => {
      const { items } = (await rest.as(person).get("/notifications?limit=100")).body;
      return items.filter(
        (one: Body) => one.template === "ticket_overdue" && one.subject?.id === id,
      ).length;
    };
    await clock.setAhead(Date.parse("2027-03-26T09:30:00Z") - Date.now());
    await login();
    await rest.settled();
    expect(await countOverdueAlerts(manager, late.id)).toBe(2);
    expect(await countOverdueAlerts(admin, late.id)).toBe(0);
    const solved = await report();
    for (const step of [{ to: "in_progress" }, { to: "resolved", resolution: "Done." }])
      await rest.ok(
        200,
        rest.as(manager).post(`/tickets/${solved.id}/transitions`, step),
      );
    // Twelve service hours after Friday morning is Monday morning, when Berlin is on summer time.
    await clock.setAhead(Date.parse("2027-03-29T08:30:00Z") - Date.now() + HOUR_MS);
    await login();
    await rest.settled();
    expect(await countOverdueAlerts(admin, late.id)).toBeGreaterThan(0);
    expect(await countOverdueAlerts(manager, solved.id)).toBe(0);
  });
});
