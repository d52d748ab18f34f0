/** Tests that each new deadline of a ticket keeps the hours used, and is reported and escalated when it is missed. */
import { expect, it } from "@jest/globals";
import { HOUR_MS, later, newId } from "#backbone/basics";
import { watchMovedDeadlines } from "../../../services/tickets/migrations/watch-deadlines.ts";
import schema from "../../../services/tickets/tickets.service.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const buildingId = newId();
const hours = {
  timeZone: "UTC",
  businessHours: { days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" },
};
const tickets = await setUpService(schema, {
  answers: {
    "residency.membership": { verified: true, buildingId, relation: "owner", ...hours },
    "residency.hoursOf": hours,
    "residency.contactOf": { contact: null },
    "iam.displayNames": { names: [] },
    "residency.placeNames": { names: [] },
  },
});
const manager = tickets.as(newActor("manager", buildingId));
await manager("tickets.updateService", {
  id: buildingId,
  escalation: [{ afterHours: 3, to: "admin" }],
});
const wait = (count: number) => tickets.clock.advance(count * HOUR_MS);
const inHours = (count: number) => later(tickets.clock(), count * HOUR_MS);
const getHoursLeft = ({ dueAt }) =>
  Math.round((Date.parse(dueAt) - tickets.clock()) / HOUR_MS) + 0;

async function report(priority: string, description = "It sticks.") {
  const sent = {
    unitId: newId(),
    category: "other",
    title: "A door",
    description,
    priority,
  };
  const { id } = await manager("tickets.create", sent);
  await manager("tickets.createComment", { id, body: "We know." });
  const count = async (type) =>
    (await tickets.published(type, { ticketId: id, clock: "solution" })).length;
  return {
    id,
    get: () => manager("tickets.get", { id }),
    prioritise: (priority) => manager("tickets.update", { id, priority }),
    step: (to, more) => manager("tickets.transition", { id, to, ...more }),
    merge: (duplicate) => manager("tickets.merge", { id, duplicateIds: [duplicate.id] }),
    /** Returns how often the solution's deadline was reported as missed, and how often it was escalated. */
    countNotices: async () => [
      await count("ticket.sla_breached"),
      await count("ticket.escalated"),
    ],
  };
}

it.each([
  ["a lower priority", "It sticks.", "tickets.update", { priority: "normal" }],
  [
    "a false alarm",
    "It smells of gas.",
    "tickets.declareFalseAlarm",
    { message: "No danger." },
  ],
])(
  "after a missed deadline and %s, the next deadline is watched, and the breach still counts",
  async (_, text, action, params) => {
    const ticket = await report("urgent", text);
    await wait(5);
    const lowered = await manager(action, { id: ticket.id, ...params });
    expect(getHoursLeft(lowered)).toBe(25);
    expect(lowered.sla[1]).toMatchObject({
      breachedAt: null,
      earlierBreaches: [expect.any(String)],
    });
    expect(
      (await manager("tickets.list", { buildingId, breached: true })).items[0].id,
    ).toBe(ticket.id);
    await wait(24);
    expect(await ticket.countNotices()).toEqual([1, 0]);
    await wait(5);
    expect(await ticket.countNotices()).toEqual([2, 1]);
  },
);

it("urgent and back leaves the five hours that a ticket had", async () => {
  const ticket = await report("normal");
  await wait(25);
  expect(getHoursLeft(await ticket.prioritise("urgent"))).toBe(0);
  expect(getHoursLeft(await ticket.prioritise("normal"))).toBe(5);
});

it("a missed deadline that stays missed is not reported again, and is still escalated", async () => {
  const ticket = await report("high");
  await wait(11);
  expect(getHoursLeft(await ticket.prioritise("urgent"))).toBe(-1);
  await wait(3);
  expect(await ticket.countNotices()).toEqual([1, 1]);
});

it.each(["deferred", "resolved"])(
  "an overdue ticket that was %s is reported and escalated when it returns",
  async (to) => {
    const ticket = await report("urgent");
    await wait(5);
    await ticket.step(to, {
      deferUntil: inHours(50).toISOString(),
      resolution: "Done.",
      skipStart: true,
    });
    await wait(10);
    expect(await ticket.countNotices()).toEqual([1, 0]);
    await ticket.step("open", { reason: "It is back." });
    await wait(4);
    expect(await ticket.countNotices()).toEqual([2, 1]);
    expect(getHoursLeft(await ticket.prioritise("normal"))).toBe(21);
  },
);

it("a deferred danger returns with its ticket, and with the hours that were left", async () => {
  const ticket = await report("low", "It smells of gas.");
  await ticket.step("deferred", { deferUntil: inHours(9).toISOString() });
  await wait(9);
  const returned = await ticket.get();
  expect(returned).toMatchObject({ status: "open", danger: { kind: "gas" } });
  expect(getHoursLeft(returned)).toBe(4);
});

it("a deadline that a merge has passed on stays when the main ticket gets the duplicate's priority", async () => {
  const duplicate = await report("normal");
  await wait(28);
  const main = await report("urgent");
  expect(getHoursLeft(await main.merge(duplicate))).toBe(2);
  await main.step("deferred", { deferUntil: inHours(50).toISOString() });
  expect(getHoursLeft(await main.step("open"))).toBe(2);
  expect(getHoursLeft(await main.prioritise("normal"))).toBe(2);
  expect(getHoursLeft(await main.prioritise("low"))).toBe(22);
});

it("a main ticket that takes over a missed deadline gets its escalation, but no second report", async () => {
  const [main, duplicate] = [await report("normal"), await report("urgent")];
  await wait(5);
  await main.merge(duplicate);
  await wait(3);
  expect([await main.countNotices(), await duplicate.countNotices()]).toEqual([
    [0, 1],
    [1, 0],
  ]);
});

it("the upgrade gives a timer to a deadline that was moved after a breach, but only if it is in the future", async () => {
  const [coming, past] = [await report("low"), await report("low")];
  for (const [{ id }, count] of [
    [coming, 2],
    [past, -2],
  ])
    await tickets.db.collection("tickets").updateOne(
      { _id: id },
      {
        $set: {
          "sla.solution.dueAt": inHours(count),
          "sla.solution.breachedAt": inHours(-9),
        },
      },
    );
  for (const _ of [1, 2])
    await migrate(tickets.broker.backbone, "tickets", watchMovedDeadlines);
  expect((await coming.get()).sla[1].earlierBreaches).toHaveLength(1);
  await wait(3);
  expect([await coming.countNotices(), await past.countNotices()]).toEqual([
    [1, 0],
    [0, 0],
  ]);
});
