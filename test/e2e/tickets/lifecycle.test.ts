/** Tests tickets through the REST API: comments, service-level clocks, deadlines and ratings. */

import { describe, expect, it } from "@jest/globals";
import type { Body, Person } from "#harness/product";
import { setUpTickets } from "../../support/fixtures/tickets.ts";

const {
  clock,
  broker,
  rest,
  admin,
  buildingId,
  manager,
  resident,
  wait,
  create,
  get,
  step,
  becomes,
  eventsOf,
} = await setUpTickets();

const DAY_MS = 24 * 3_600_000;

describe("ticket comments", () => {
  it("public comments are visible to the reporter and staff, while internal comments are visible only to staff", async () => {
    const { id, number, title: problem } = await create();
    await rest.ok(
      201,
      rest.as(resident).post(`/tickets/${id}/comments`, { body: "It is the kitchen." }),
    );
    await rest.ok(
      201,
      rest.as(manager).post(`/tickets/${id}/comments`, { body: "On our way." }),
    );
    const secret = { body: "A difficult canary.", visibility: "internal" };
    await rest.ok(201, rest.as(manager).post(`/tickets/${id}/comments`, secret));
    const bodies = async (person: Person): Promise<string[]> =>
      (await rest.as(person).get(`/tickets/${id}/comments`)).body.items.map(
        ({ body }: Body) => body,
      );
    expect(await bodies(resident)).toEqual(["On our way.", "It is the kitchen."]);
    expect(await bodies(manager)).toEqual([
      "A difficult canary.",
      "On our way.",
      "It is the kitchen.",
    ]);
    const notification = await rest.whenSettled(async () => {
      const { items } = (await rest.as(resident).get("/notifications")).body;
      return items.find(
        ({ title }: Body) => title === `New comment on ticket ${number}: ${problem}`,
      );
    }, "the notification");
    expect(notification.body).not.toContain("canary");
    expect((await rest.as(resident).get("/search?q=canary")).body.items).toEqual([]);
    const publicOnes = () =>
      rest.as(admin).get("/ops/events?eventType=ticket_comment.created");
    await rest.settled();
    expect((await publicOnes()).body.items).toHaveLength(2);
    const events = await rest.as(admin).get("/ops/events?limit=100");
    expect(JSON.stringify(events.body)).not.toContain("canary");
  });

  it("rejects a resident's internal comment, an empty comment, and a comment on a cancelled ticket", async () => {
    const { id } = await create();
    const post = (person: Person, sent: object) =>
      rest.as(person).post(`/tickets/${id}/comments`, sent);
    expect(await post(resident, { body: "psst", visibility: "internal" })).toMatchObject({
      status: 403,
      body: { code: "STAFF_ONLY" },
    });
    expect((await post(resident, { body: "  " })).status).toBe(422);
    await step(resident, id, "cancelled", { reason: "It stopped." });
    expect(await post(manager, { body: "Fine." })).toMatchObject({
      status: 409,
      body: { code: "TICKET_FINAL" },
    });
  });
});

describe("ticket deadlines", () => {
  it("a deferred ticket reopens automatically on its date, and its SLA clock resumes", async () => {
    const { id } = await create();
    const deferUntil = new Date(clock().getTime() + 3 * DAY_MS).toISOString();
    await step(manager, id, "deferred", { deferUntil });
    expect((await get(id)).sla[1]).toMatchObject({ clock: "solution", paused: true });
    await wait(2 * DAY_MS);
    expect((await get(id)).status).toBe("deferred");
    await wait(DAY_MS + 1_000);
    const open = await becomes(id, "open");
    expect(open).toMatchObject({
      deferUntil: null,
      reason: "The date until which it was deferred has been reached.",
    });
    expect(open.sla[1]).toMatchObject({ paused: false, metAt: null });
    const steps = await rest.whenSettled(async () => {
      const found = await eventsOf(id, "ticket.status_changed");
      return found.length === 2 ? found : undefined;
    }, "two steps in the event log");
    expect(steps.map(({ actorId }) => actorId).sort()).toEqual(
      [manager.id, "system:tickets"].sort(),
    );
  });

  it("a resolved ticket closes automatically after seven days, unless it was reopened", async () => {
    const [quiet, loud] = [await create(), await create()];
    for (const { id } of [quiet, loud]) {
      await step(manager, id, "in_progress");
      await step(manager, id, "resolved", { resolution: "New washer." });
    }
    await wait(6 * DAY_MS);
    await step(resident, loud.id, "open", { reason: "It drips again." });
    await wait(DAY_MS + 1_000);
    const closed = await becomes(quiet.id, "closed");
    expect(closed.reason).toBe("Resolved and not reopened for 7 days.");
    expect((await get(loud.id)).status).toBe("open");
  });

  it("an unanswered ticket misses each of its SLA deadlines once, and the manager is notified each time", async () => {
    const { id } = await create({ priority: "urgent" });
    await wait(14 * DAY_MS);
    const breached = await rest.whenSettled(async () => {
      const ticket = await get(id);
      return ticket.sla.every(({ breachedAt }: Body) => breachedAt !== null)
        ? ticket
        : undefined;
    }, "both breaches");
    expect(breached.status).toBe("open");
    await wait(DAY_MS);
    const events = await rest.whenSettled(async () => {
      const found = await eventsOf(id, "ticket.sla_breached");
      return found.length >= 2 ? found : undefined;
    }, "the events");
    expect(events.map((payload) => payload.clock).sort()).toEqual([
      "first_response",
      "solution",
    ]);
    const hasTwoAlerts = async () => {
      const { items } = (await rest.as(manager).get("/notifications?limit=100")).body;
      const overdue = items.filter(
        (one: Body) => one.template === "ticket_overdue" && one.subject?.id === id,
      );
      return overdue.map((one: Body) => one.variables?.clock ?? one.title).length === 2;
    };
    await rest.whenSettled(hasTwoAlerts, "two notices to the manager");
  });

  it("a late ticket stops counting as overdue once it is resolved, but still counts as an SLA breach", async () => {
    const late = await create({ title: "Belated", priority: "urgent" });
    await wait(14 * DAY_MS);
    await create({ title: "Belated too, but in time" });
    const found = async (filter: string): Promise<string[]> => {
      const path = `/tickets?text=belated&${filter}`;
      const { items } = (await rest.ok(200, rest.as(manager).get(path))).body;
      return items.map(({ id }: Body) => id);
    };
    expect(await found("overdue=true")).toEqual([late.id]);
    await rest.settled();
    expect((await found("breached=true")).length).toBeGreaterThan(0);
    expect(await found("breached=true")).toEqual([late.id]);
    const { body } = await rest.as(manager).get("/tickets/totals?text=belated");
    expect(body).toMatchObject({ total: 2, overdue: 1, breached: 1 });
    await step(manager, late.id, "in_progress");
    await step(manager, late.id, "resolved", { resolution: "New washer." });
    expect(await found("overdue=true")).toEqual([]);
    expect(await found("breached=true")).toEqual([late.id]);
  });

  it("with round-the-clock business hours, an urgent ticket is due in four hours", async () => {
    const businessHours = { days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" };
    await rest.ok(
      200,
      rest.as(manager).patch(`/buildings/${buildingId}`, { businessHours }),
    );
    const { createdAt, dueAt } = await create({ priority: "urgent" });
    expect(Date.parse(dueAt) - Date.parse(createdAt)).toBe(4 * 3_600_000);
    const empty = await rest.as(manager).patch(`/buildings/${buildingId}`, {
      businessHours: { days: [1], from: "10:00", to: "09:00" },
    });
    expect(empty).toMatchObject({
      status: 422,
      body: { code: "BUSINESS_HOURS_EMPTY" },
    });
  });
});

it("an edited ticket is found by its new words, and shows the summary of its newest text", async () => {
  const { id } = await create({ title: "Something humming" });
  const found = async (word: string) =>
    (await rest.as(resident).get(`/search?q=${word}`)).body.items;
  await rest.settled();
  expect(await found("humming")).toHaveLength(1);
  const { body } = await rest.ok(
    200,
    rest.as(resident).patch(`/tickets/${id}`, { title: "Something buzzing" }),
  );
  const [hit] = await rest.whenSettled(async () => {
    const hits = await found("buzzing");
    return hits.length === 1 ? hits : undefined;
  }, "the new text");
  expect(hit).toMatchObject({ id, status: "open" });
  expect(await found("humming")).toEqual([]);
  const publishSummary = (revision: number, summary: string) =>
    broker.backbone.store("ai", { actorId: "system:ai" }).inTransaction(async (tx) => {
      const subject = { type: "ticket" as const, id };
      tx.publish("ai.summary_ready", {
        subject,
        revision,
        summary,
        sources: [],
        provider: "test",
        model: "test",
      });
    });
  await publishSummary(body.version + 1, "New.");
  await rest.settled();
  expect((await get(id)).summary).toBe("New.");
  await publishSummary(body.version, "Old.");
  await publishSummary(body.version + 2, "Newest.");
  await rest.settled();
  expect((await get(id)).summary).toBe("Newest.");
});

it("the reporter rates a resolved ticket once, and ticket.closed carries the rating", async () => {
  const { id } = await create();
  const rate = (person: Person, rating: unknown) =>
    rest.as(person).post(`/tickets/${id}/rating`, { rating });
  expect(await rate(resident, 5)).toMatchObject({
    status: 409,
    body: { code: "NOT_RATEABLE" },
  });
  await step(manager, id, "in_progress");
  await step(manager, id, "resolved", { resolution: "New washer." });
  expect(await rate(manager, 5)).toMatchObject({
    status: 403,
    body: { code: "REPORTER_ONLY" },
  });
  for (const wrong of [0, 6, 2.5, "5", null])
    expect((await rate(resident, wrong)).status).toBe(422);
  expect(await rate(resident, 4)).toMatchObject({ status: 200, body: { rating: 4 } });
  expect(await rate(resident, 5)).toMatchObject({
    status: 409,
    body: { code: "ALREADY_RATED" },
  });
  await step(resident, id, "closed");
  const [end] = await rest.whenSettled(async () => {
    const found = await eventsOf(id, "ticket.closed");
    return found.length > 0 ? found : undefined;
  }, "the event");
  expect(end).toMatchObject({ rating: 4, resolution: "New washer." });
});
