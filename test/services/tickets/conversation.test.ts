/** Tests the conversation on a ticket: the `awaitsReply` flag, visit times, and resolving in one step. */
import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, later, newId } from "#backbone/basics";
import { PNG } from "#harness/product";
import { completeTickets } from "../../../services/tickets/migrations/complete-tickets.ts";
import { backfillAwaitsReply } from "../../../services/tickets/migrations/upgrade-reply-marks.ts";
import schema from "../../../services/tickets/tickets.service.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const tickets = await setUpService(schema, {
  answers: {
    "residency.contactOf": { contact: null },
    "iam.displayNames": { names: [] },
    "residency.placeNames": { names: [] },
  },
});
const stored = tickets.db.collection("tickets");
const GAS = "It smells strongly of gas.";
const inDays = (days: number) => later(tickets.clock(), days * DAY_MS).toISOString();

/** Sets up a new building, in which each ticket has its own reporter. */
function openBuilding() {
  const [buildingId, unitId] = [newId(), newId()];
  tickets.answers["residency.membership"] = {
    verified: true,
    buildingId,
    relation: "owner",
    timeZone: "UTC",
    businessHours: { days: [1, 2, 3, 4, 5], from: "08:00", to: "17:00" },
  };
  const staff = tickets.as(newActor("staff", buildingId));
  async function report(description = "The tap drips.") {
    const resident = tickets.as(newResident(buildingId, unitId));
    const sent = { unitId, category: "other", title: "Come", description };
    const { id } = await resident("tickets.create", sent);
    const actAs = (call) => ({
      get: () => call("tickets.get", { id }),
      history: async () => (await call("tickets.listHistory", { id })).items,
      say: (body, more = {}) => call("tickets.createComment", { id, body, ...more }),
      step: (to, more = {}) => call("tickets.transition", { id, to, ...more }),
      setVisit: (visitAt) => call("tickets.update", { id, visitAt }),
      merge: (duplicate) => call("tickets.merge", { id, duplicateIds: [duplicate.id] }),
      resolve: () =>
        call("tickets.transition", {
          id,
          to: "resolved",
          resolution: "Done.",
          skipStart: true,
        }),
      sendPhoto: () =>
        call(
          "tickets.createAttachment",
          { id, name: "tap.png", sha256: hash("sha256", PNG) },
          { stream: Readable.from([PNG]) },
        ),
    });
    return { id, resident: actAs(resident), staff: actAs(staff) };
  }
  const list = async (filter = {}) =>
    (await staff("tickets.list", { buildingId, ...filter })).items;
  return { buildingId, staff, report, list };
}

const STEPS = {
  asks: (ticket) => ticket.resident.say("When do you come?"),
  answers: (ticket) => ticket.staff.say("Tomorrow."),
  notes: (ticket) => ticket.staff.say("Order a seal.", { visibility: "internal" }),
  starts: (ticket) => ticket.staff.step("in_progress"),
  defers: (ticket) =>
    ticket.staff.step("deferred", { deferUntil: inDays(3), reason: "No parts." }),
  resolves: (ticket) => ticket.staff.resolve(),
  setsVisit: (ticket) => ticket.staff.setVisit(inDays(1)),
  reopens: (ticket) => ticket.resident.step("open", { reason: "It drips again." }),
  closes: (ticket) => ticket.resident.step("closed"),
  sendsPhoto: (ticket) => ticket.resident.sendPhoto(),
  reportsGas: (ticket) => ticket.resident.say(GAS),
  withdraws: (ticket) => ticket.resident.step("cancelled", { reason: "It is gone." }),
};

describe("the awaitsReply flag", () => {
  /**
   * Checks `awaitsReply` as the service stored it. Then removes or falsifies the flag, and checks that the migration
   * restores it.
   */
  async function expectMark({ buildingId, list }, id: string, isMarked: boolean) {
    const check = async () => {
      expect((await list()).find((ticket) => ticket.id === id).awaitsReply).toBe(
        isMarked || undefined,
      );
      expect(await list({ awaitsReply: true })).toMatchObject(isMarked ? [{ id }] : []);
      expect(await list({ awaitsReply: false })).toMatchObject(isMarked ? [] : [{ id }]);
    };
    await check();
    for (const outdated of [
      { $unset: { awaitsReply: "" } },
      { $set: { awaitsReply: true } },
    ]) {
      await stored.updateMany({ buildingId }, outdated);
      await backfillAwaitsReply(tickets.db, { info() {} });
      await completeTickets(tickets.db);
      await check();
    }
  }

  it.each([
    ["sendsPhoto", false],
    ["asks", true],
    ["asks answers", false],
    ["asks notes starts", true],
    ["asks defers", false],
    ["asks setsVisit", false],
    ["asks resolves", false],
    ["answers sendsPhoto", true],
    ["resolves asks", true],
    ["resolves asks closes", false],
    ["resolves reopens", true],
    ["reportsGas", true],
    ["reportsGas answers withdraws", true],
  ])(
    "after the actions “%s”, awaitsReply is %s, and the migration computes the same value",
    async (steps, isMarked) => {
      const building = openBuilding();
      const ticket = await building.report();
      for (const step of steps.split(" ")) {
        await tickets.clock.advance(1_000);
        await STEPS[step](ticket);
      }
      await expectMark(building, ticket.id, isMarked);
    },
  );

  it("a comment on a duplicate sets awaitsReply on the main ticket until staff answer", async () => {
    const building = openBuilding();
    const [main, duplicate] = [await building.report(), await building.report()];
    await STEPS.asks(duplicate);
    await main.staff.merge(duplicate);
    await expectMark(building, main.id, true);
    await STEPS.answers(main);
    await expectMark(building, main.id, false);
    await STEPS.asks(duplicate);
    await expectMark(building, main.id, true);
  });

  it("an answer on a duplicate leaves the mark while another reporter waits", async () => {
    const building = openBuilding();
    const [main, first, second] = [
      await building.report(),
      await building.report(),
      await building.report(),
    ];
    for (const duplicate of [first, second]) await main.staff.merge(duplicate);
    for (const [step, ticket, isMarked] of [
      ["asks", main, true],
      ["asks", first, true],
      ["answers", first, true],
      ["asks", second, true],
      ["setsVisit", main, false],
      ["asks", first, true],
      ["asks", second, true],
      ["answers", first, true],
      ["answers", second, false],
    ]) {
      await tickets.clock.advance(1_000);
      await STEPS[step](ticket);
      await expectMark(building, main.id, isMarked);
    }
  });

  it("a duplicate that is separated takes its mark along", async () => {
    const { report, list } = openBuilding();
    const [main, duplicate] = [await report(), await report()];
    await main.staff.merge(duplicate);
    await STEPS.asks(duplicate);
    await STEPS.starts(duplicate);
    expect(await list({ awaitsReply: true })).toMatchObject([{ id: duplicate.id }]);
  });

  it("a resident's comment does not change the ticket's version", async () => {
    const ticket = await openBuilding().report();
    await STEPS.asks(ticket);
    expect(await ticket.staff.get()).toMatchObject({ version: 1 });
  });
});

describe("visit times", () => {
  const listChanges = async ({ id }) =>
    (await tickets.published("ticket.updated", { ticketId: id })).flatMap(({ visit }) =>
      visit ? [[visit.from, visit.to]] : [],
    );

  it("publishes a change when staff set, change or remove the visit time, but not when they repeat it", async () => {
    const ticket = await openBuilding().report();
    const [first, second] = [inDays(1), inDays(2)];
    for (const visitAt of [first, first, second]) await ticket.staff.setVisit(visitAt);
    expect((await ticket.resident.get()).visitAt).toBe(second);
    expect((await ticket.staff.setVisit(null)).visitAt).toBeNull();
    expect(await listChanges(ticket)).toEqual([
      [null, first],
      [first, second],
      [second, null],
    ]);
  });

  it("rejects a visit time set by a resident, in the past, or on a resolved ticket", async () => {
    const { resident, staff } = await openBuilding().report();
    await expect(resident.setVisit(inDays(1))).rejects.toMatchObject({
      code: "STAFF_ONLY",
    });
    await expect(staff.setVisit(inDays(-1))).rejects.toMatchObject({
      code: "VISIT_IN_PAST",
    });
    await staff.resolve();
    await expect(staff.setVisit(inDays(1))).rejects.toMatchObject({
      code: "TICKET_RESOLVED",
    });
  });

  it("a reopened ticket does not get its old visit time back", async () => {
    const ticket = await openBuilding().report();
    for (const step of ["setsVisit", "resolves", "reopens"]) await STEPS[step](ticket);
    expect((await ticket.resident.get()).visitAt).toBeNull();
  });

  it("merged tickets share one visit time", async () => {
    const { report } = openBuilding();
    const [main, duplicate] = [await report(), await report()];
    const [first, second] = [inDays(1), inDays(2)];
    await duplicate.staff.setVisit(first);
    expect((await main.staff.merge(duplicate)).visitAt).toBe(first);
    await main.staff.setVisit(second);
    for (const ticket of [main, duplicate])
      expect(await listChanges(ticket)).toEqual([
        [null, first],
        [first, second],
      ]);
  });

  async function mergeWithVisit() {
    const { report, staff } = openBuilding();
    const [main, duplicate, visitAt] = [await report(), await report(), inDays(1)];
    await main.staff.merge(duplicate);
    await main.staff.setVisit(visitAt);
    return { main, duplicate, visitAt, staff };
  }

  it.each([
    ["staff start it", ({ duplicate }) => STEPS.starts(duplicate)],
    ["staff defer it", ({ duplicate }) => STEPS.defers(duplicate)],
    ["its reporter writes of a danger", ({ duplicate }) => STEPS.reportsGas(duplicate)],
    ["the main ticket is withdrawn", ({ main }) => STEPS.withdraws(main)],
  ])(
    "a duplicate keeps its visit when it is separated because %s",
    async (_, separate) => {
      const merged = await mergeWithVisit();
      const { duplicate, visitAt } = merged;
      await separate(merged);
      expect(await duplicate.resident.get()).toMatchObject({ mergedInto: null, visitAt });
      expect(await listChanges(duplicate)).toEqual([[null, visitAt]]);
    },
  );

  it("the assignee is told of a duplicate whose visit remains after the main ticket is withdrawn", async () => {
    const { main, duplicate } = await mergeWithVisit();
    const assigneeId = newId();
    await stored.updateOne({ _id: duplicate.id }, { $set: { assigneeId } });
    await STEPS.withdraws(main);
    expect(
      await tickets.published("ticket.assigned", { ticketId: duplicate.id }),
    ).toMatchObject([{ assigneeId }]);
  });

  it.each([
    ["deferred", {}, "keeps"],
    ["deferred", { cancelVisit: false }, "keeps"],
    ["deferred", { cancelVisit: true }, "cancels"],
    ["cancelled", {}, "cancels"],
    ["resolved", {}, "removes"],
    ["resolved", { cancelVisit: true }, "removes"],
  ])(
    "the status %s with %j %s the visit of a ticket and its duplicate, alone and in bulk",
    async (to, fields, effect) => {
      const step = {
        to,
        reason: "No parts.",
        resolution: "Done.",
        skipStart: true,
        deferUntil: inDays(9),
        ...fields,
      };
      for (const isBulk of [false, true]) {
        const { main, duplicate, visitAt, staff } = await mergeWithVisit();
        if (isBulk) await staff("tickets.transitionMany", { ids: [main.id], ...step });
        else await main.staff.step(to, step);
        for (const ticket of [main, duplicate]) {
          expect((await ticket.resident.get()).visitAt).toBe(
            effect === "keeps" ? visitAt : null,
          );
          expect((await listChanges(ticket)).slice(1)).toEqual(
            effect === "cancels" ? [[visitAt, null]] : [],
          );
        }
      }
    },
  );

  it("cancelling a duplicate's visit leaves the main ticket's visit in place", async () => {
    const { main, duplicate, visitAt } = await mergeWithVisit();
    await stored.updateOne({ _id: duplicate.id }, { $set: { assigneeId: newId() } });
    await duplicate.staff.step("deferred", { deferUntil: inDays(9), cancelVisit: true });
    const updates = await tickets.published("ticket.updated", { ticketId: duplicate.id });
    expect(updates.at(-1).visit.assigneeId).toBeNull();
    expect((await listChanges(duplicate)).at(-1)).toEqual([visitAt, null]);
    expect((await main.resident.get()).visitAt).toBe(visitAt);
  });

  it("hides the visit time from a reporter who has moved out", async () => {
    const { id, resident, staff } = await openBuilding().report();
    await stored.updateOne({ _id: id }, { $set: { reporterLeft: true } });
    const visitAt = inDays(1);
    expect(await staff.setVisit(visitAt)).toMatchObject({ visitAt });
    expect(JSON.stringify(await staff.history())).toContain(visitAt);
    expect(
      JSON.stringify([await resident.get(), await resident.history()]),
    ).not.toContain(visitAt);
  });

  it("filters tickets by their visit, which a reporter who has moved out can't see", async () => {
    const { buildingId, staff } = openBuilding();
    const unitId = newId();
    const ann = tickets.as(newResident(buildingId, unitId));
    const problem = { unitId, category: "other", title: "Tap", description: "It drips." };
    const [{ id }, other] = [
      await ann("tickets.create", problem),
      await ann("tickets.create", problem),
    ];
    await staff("tickets.update", { id, visitAt: inDays(1) });
    await stored.updateOne({ _id: id }, { $set: { reporterLeft: true } });
    expect((await staff("tickets.list", { visit: true })).items).toMatchObject([{ id }]);
    expect((await staff("tickets.list", { visit: false })).items).toMatchObject([
      { id: other.id },
    ]);
    expect((await ann("tickets.list", { visit: true })).items).toEqual([]);
  });
});

it("a recorded call is in the own list of the resident whom it names, and never in that of the staff", async () => {
  const { buildingId, staff } = openBuilding();
  const unitId = newId();
  const ann = newResident(buildingId, unitId);
  const call = {
    unitId,
    category: "other",
    title: "Tap",
    description: "It drips.",
    caller: { name: "Ann's son" },
  };
  await staff("tickets.create", call);
  const { id } = await staff("tickets.create", { ...call, reporterId: ann.userId });
  expect((await tickets.as(ann)("tickets.list", { own: true })).items).toMatchObject([
    { id },
  ]);
  expect((await staff("tickets.list", { own: true })).items).toEqual([]);
});

it("resolving an open or deferred ticket directly requires a staff role and the parameter skipStart", async () => {
  const { report } = openBuilding();
  const [open, deferred] = [await report(), await report()];
  const illegal = { code: "ILLEGAL_TRANSITION" };
  await STEPS.defers(deferred);
  await expect(
    open.staff.step("resolved", { resolution: "Done." }),
  ).rejects.toMatchObject(illegal);
  await expect(open.resident.resolve()).rejects.toMatchObject(illegal);
  for (const { staff } of [open, deferred]) {
    const { status, sla } = await staff.resolve();
    expect([status, sla.every(({ metAt }) => metAt)]).toEqual(["resolved", true]);
    await expect(staff.resolve()).rejects.toMatchObject(illegal);
  }
});

it.each([
  ["An odd smell.", "It smells of gas here too.", true, true],
  ["An odd smell.", "It smells of gas here too.", undefined, true],
  ["An odd smell.", "There is thick smoke coming from the boiler room.", true, false],
  ["An odd smell.", "Please come now.", true, false],
  [GAS, "Please come now.", true, true],
])(
  "an emergency comment on a gas leak's duplicate alerts staff (ticket “%s”, comment “%s”, keepMerged: %s, stays merged: %s)",
  async (description, body, keepMerged, staysMerged) => {
    const { report } = openBuilding();
    const [main, duplicate] = [await report(GAS), await report(description)];
    await main.staff.merge(duplicate);
    const countAlarms = async () =>
      [
        ...(await tickets.published("ticket.danger_reported", {
          ticketId: duplicate.id,
        })),
        ...(await tickets.published("ticket.emergency_reported", {
          ticketId: duplicate.id,
        })),
      ].length;
    const before = await countAlarms();
    await duplicate.resident.say(body, { isEmergency: true, keepMerged });
    expect(await countAlarms()).toBe(before + 1);
    expect((await duplicate.resident.get()).mergedInto !== null).toBe(staysMerged);
  },
);

it("a reopened gas leak ticket has the flag isReopenedWithoutAlarm until someone adds an emergency comment", async () => {
  const ticket = await openBuilding().report(GAS);
  await STEPS.resolves(ticket);
  expect((await STEPS.reopens(ticket)).danger.isReopenedWithoutAlarm).toBe(true);
  await ticket.resident.say(GAS, { isEmergency: true });
  expect((await ticket.resident.get()).danger).not.toHaveProperty(
    "isReopenedWithoutAlarm",
  );
});

it("translates system-written reasons in a ticket's history into the reader's language", async () => {
  const { buildingId, report } = openBuilding();
  const [main, duplicate] = [await report(), await report()];
  await main.staff.merge(duplicate);
  const asGermanStaff = tickets.as({ ...newActor("staff", buildingId), locale: "de" });
  expect(
    (await asGermanStaff("tickets.listHistory", { id: main.id })).items,
  ).toMatchObject([
    { reason: "Merged duplicates: 2.", reasonText: "Zusammengeführte Meldungen: 2." },
  ]);
});
