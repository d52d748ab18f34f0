/** Tests what follows a ticket: its duplicates' assignee and replies, the status after a marketplace job, and the mark of a move-out. */
import { describe, expect, it } from "@jest/globals";
import { DAY_MS, later, newId } from "#backbone/basics";
import { convertTickets } from "../../../services/tickets/migrations/convert-tickets.ts";
import { noteFormerReportersMessages } from "../../../services/tickets/migrations/former-reporters.ts";
import { scheduleMoveOutCheck } from "../../../services/tickets/migrations/move-outs.ts";
import schema from "../../../services/tickets/tickets.service.ts";
import { migrate } from "../../support/fixtures/migrate.ts";
import { newActor, newResident } from "../../support/services/actors.ts";
import { setUpService } from "../../support/services/service.ts";

const [buildingId, flatA, flatB, flatC] = [newId(), newId(), newId(), newId()];
const inDays = (days: number) => later(new Date(), days * DAY_MS).toISOString();
const tickets = await setUpService(schema, {
  answers: {
    "residency.membership": {
      verified: true,
      buildingId,
      relation: "owner",
      timeZone: "UTC",
      businessHours: { days: [1, 2, 3, 4, 5], from: "08:00", to: "17:00" },
    },
    "residency.contactOf": { contact: null },
    "residency.placeNames": { names: [] },
    "iam.displayNames": { names: [] },
    "iam.hasRole": { allowed: true },
    "iam.rolesOf": { roles: [] },
    // The provider's name is the job's id, so that a test can see whose visit is shown.
    "marketplace.visitOf": ({ id }) => ({
      name: id,
      startsAt: inDays(1),
      endsAt: inDays(2),
      isOff: false,
      isOpen: true,
    }),
  },
});
const stored = tickets.db.collection("tickets");
const staff = tickets.as(newActor("staff", buildingId));

async function report(unitId = flatA, reporter = newResident(buildingId, flatA)) {
  const sent = { unitId, category: "other", title: "A door", description: "It sticks." };
  const { id, number } = await tickets.as(reporter)("tickets.create", sent);
  return {
    id,
    number,
    reporter,
    get: () => staff("tickets.get", { id }),
    step: (to, more = {}) => staff("tickets.transition", { id, to, ...more }),
    merge: (duplicate) => staff("tickets.merge", { id, duplicateIds: [duplicate.id] }),
    published: (eventType) => tickets.published(eventType, { ticketId: id }),
    withdraw: () =>
      tickets.as(reporter)("tickets.transition", {
        id,
        to: "cancelled",
        reason: "Gone.",
      }),
  };
}
async function mergeTwo() {
  const [main, duplicate] = [await report(), await report()];
  await main.merge(duplicate);
  return { main, duplicate };
}
const resolve = (ticket) =>
  ticket.step("resolved", { resolution: "Planed.", skipStart: true });
const listStatuses = (...group) =>
  Promise.all(group.map(async (ticket) => (await ticket.get()).status));

describe("the assignee of a duplicate", () => {
  it.each(["tickets.assign", "tickets.assignMany"])(
    "follows %s on the main ticket, without an event of its own",
    async (action) => {
      const { main, duplicate } = await mergeTwo();
      const target = action === "tickets.assign" ? { id: main.id } : { ids: [main.id] };
      for (const assigneeId of [newId(), newId(), null]) {
        await staff(action, { ...target, assigneeId });
        expect(await duplicate.get()).toMatchObject({ assigneeId });
      }
      expect(await main.published("ticket.assigned")).toHaveLength(2);
      expect(await duplicate.published("ticket.assigned")).toEqual([]);
      expect(await duplicate.published("ticket.unassigned")).toEqual([]);
    },
  );

  it("follows when the main ticket takes the assignee of a later duplicate", async () => {
    const [{ main, duplicate }, assigned, assigneeId] = [
      await mergeTwo(),
      await report(),
      newId(),
    ];
    await staff("tickets.assign", { id: assigned.id, assigneeId });
    await main.merge(assigned);
    expect(await duplicate.get()).toMatchObject({ assigneeId });
  });

  it("is copied by a migration if an earlier release has not done so, and stays after a withdrawal", async () => {
    const [{ main, duplicate }, assigneeId, visitAt] = [
      await mergeTwo(),
      newId(),
      inDays(2),
    ];
    await stored.updateOne({ _id: main.id }, { $set: { assigneeId } });
    await migrate(tickets.broker.backbone, "tickets", convertTickets);
    await staff("tickets.update", { id: main.id, visitAt });
    await main.withdraw();
    expect(await duplicate.get()).toMatchObject({ assigneeId, visitAt });
    expect((await duplicate.published("ticket.updated")).at(-1).separated).toEqual({
      mainNumber: main.number,
      assigneeId,
      visitAt,
    });
  });

  it.each([
    ["is kept by the migration if it was chosen after", ["main", "duplicate"]],
    ["is replaced by the migration if it was chosen before", ["duplicate", "main"]],
  ])("%s the main ticket's", async (_, order) => {
    const group = await mergeTwo();
    const assigneeIds = { main: newId(), duplicate: newId() };
    const { id } = group.duplicate;
    const entries = tickets.db.collection("history");
    for (const name of order)
      await staff("tickets.assign", {
        id: group[name].id,
        assigneeId: assigneeIds[name],
      });
    // Releases up to 1.9.0 did not pass an assignment on to the duplicates.
    await stored.updateOne({ _id: id }, { $set: { assigneeId: assigneeIds.duplicate } });
    await entries.deleteMany({ ticketId: id, "changes.to": assigneeIds.main });
    await migrate(tickets.broker.backbone, "tickets", convertTickets);
    expect(await group.duplicate.step("in_progress")).toMatchObject({
      mergedInto: null,
      assigneeId: assigneeIds[order[1]],
    });
  });
});

describe("a reply that was copied to duplicates", () => {
  async function replyToThree() {
    const [{ main, duplicate: second }, third] = [await mergeTwo(), await report()];
    await main.merge(third);
    await staff("tickets.createComment", { id: main.id, body: "We come at 9." });
    return [main, second, third];
  }
  /** Returns the id of the ticket on which each listed comment is stored. */
  const listHolders = async ({ id }, call = staff) =>
    (await call("tickets.listComments", { id })).items.map(({ ticketId }) => ticketId);

  it("is listed once, as the original, on the main ticket", async () => {
    const [main] = await replyToThree();
    expect(await listHolders(main)).toEqual([main.id]);
  });

  it("is listed once after the main ticket has become the duplicate, and each reporter still reads it", async () => {
    const group = await replyToThree();
    const [first, second] = group;
    await second.step("in_progress");
    await second.merge(first);
    expect(await listHolders(second)).toEqual([first.id]);
    for (const ticket of group)
      expect(await listHolders(ticket, tickets.as(ticket.reporter))).toEqual([ticket.id]);
  });

  it("is listed once, as the ticket's own copy, if the duplicates are merged without the original", async () => {
    const [main, second, third] = await replyToThree();
    await main.withdraw();
    await third.merge(second);
    expect(await listHolders(third)).toEqual([third.id]);
  });

  it("is listed once on another main ticket, because its new duplicates' reporters have read it", async () => {
    const [[main, second, third], other] = [await replyToThree(), await report()];
    await main.withdraw();
    await other.merge(second);
    await other.merge(third);
    expect(await listHolders(other)).toHaveLength(1);
    expect(await listHolders(other, tickets.as(other.reporter))).toEqual([]);
  });
});

describe("a marketplace job", () => {
  async function hire(ticket) {
    const [firm, jobId] = [newActor("provider", buildingId), newId()];
    let [from, version] = ["payment_pending", 1];
    async function step(...statuses) {
      for (const to of statuses) {
        await tickets.deliver("job.status_changed", {
          jobId,
          quoteId: newId(),
          title: "A repair",
          providerId: newId(),
          providerUserId: firm.userId,
          customerId: newId(),
          buildingId,
          ticketId: ticket.id,
          startsAt: inDays(1),
          endsAt: inDays(2),
          reason: null,
          amount: 5_000,
          currency: "EUR",
          commission: 0,
          refundAmount: null,
          paymentId: null,
          actorId: newId(),
          from,
          to,
          version: ++version,
        });
        from = to;
      }
    }
    await step("booked");
    return { jobId, firm, step };
  }
  const listToldIds = async (ticket) =>
    (await ticket.published("ticket.updated")).flatMap(
      ({ cancelledJob }) => cancelledJob?.waitingIds ?? [],
    );

  it("of a duplicate shows on the main ticket, which its firm still can't read", async () => {
    const [main, duplicate] = [await report(), await report()];
    const { jobId, firm } = await hire(duplicate);
    expect(await main.merge(duplicate)).toMatchObject({ jobId });
    expect(await main.get()).toMatchObject({ jobId });
    expect((await staff("tickets.list", { number: main.number })).items).toMatchObject([
      { jobId },
    ]);
    for (const { id, reporter } of [main, duplicate])
      expect((await tickets.as(reporter)("tickets.getVisit", { id })).visit.name).toBe(
        jobId,
      );
    expect(
      (await tickets.call("tickets.waitingFor", { id: duplicate.id })).tickets,
    ).toMatchObject([{ id: main.id }, { id: duplicate.id }]);
    await tickets.as(firm)("tickets.get", { id: duplicate.id });
    await expect(tickets.as(firm)("tickets.get", { id: main.id })).rejects.toMatchObject({
      status: 404,
    });
    await resolve(duplicate);
    expect(await main.get()).toMatchObject({ jobId: null });
  });

  it("of a duplicate is found with one query for simultaneous requests, and each gets its own", async () => {
    const [{ main, duplicate }, other] = [await mergeTwo(), await report()];
    const { jobId } = await hire(duplicate);
    await tickets.db.command({ profile: 2 });
    const views = await Promise.all(
      [main, other, main].map(({ id, reporter }) =>
        tickets.as(reporter)("tickets.get", { id }),
      ),
    ).finally(() => tickets.db.command({ profile: 0 }));
    expect(views).toMatchObject([{ jobId }, { jobId: null }, { jobId }]);
    const profile = tickets.db.collection("system.profile");
    expect(
      await profile.countDocuments({ "command.filter.work": { $exists: true } }),
    ).toBe(1);
    await profile.drop();
  });

  it.each([
    ["completed", "completed", "resolved"],
    ["cancelled", "completed", "resolved"],
    ["completed", "cancelled", "open"],
  ])(
    "that is %s leaves merged tickets in progress, and after the last one is %s they are %s",
    async (first, last, status) => {
      const [main, duplicate] = [await report(), await report()];
      const jobs = [await hire(main), await hire(duplicate)];
      await main.merge(duplicate);
      await jobs[0].step(first);
      expect(await listStatuses(main, duplicate)).toEqual(["in_progress", "in_progress"]);
      expect(await main.get()).toMatchObject({ jobId: jobs[1].jobId });
      await jobs[1].step(last);
      expect(await listStatuses(main, duplicate)).toEqual([status, status]);
    },
  );

  it.each([
    ["open", {}],
    ["deferred", { deferUntil: inDays(3) }],
  ])("that is completed resolves a ticket that is %s", async (to, more) => {
    const ticket = await report();
    const job = await hire(ticket);
    await ticket.step(to, more);
    await job.step("delivered", "completed");
    expect(await ticket.get()).toMatchObject({
      status: "resolved",
      resolution: "Done: A repair",
    });
  });

  it("that is cancelled leaves tickets resolved that staff have resolved, and their reporters are told", async () => {
    const [main, duplicate] = [await report(), await report()];
    const job = await hire(duplicate);
    await main.merge(duplicate);
    await resolve(main);
    await job.step("cancelled");
    expect(await listStatuses(main, duplicate)).toEqual(["resolved", "resolved"]);
    for (const ticket of [main, duplicate])
      expect(await listToldIds(ticket)).toEqual([ticket.reporter.userId]);
  });

  it.each([
    ["the job", "open"],
    ["staff", "resolved"],
  ])(
    "that is cancelled after a dispute leaves a ticket that %s resolved %s",
    async (resolver, status) => {
      const ticket = await report();
      const job = await hire(ticket);
      if (resolver === "staff") await resolve(ticket);
      await job.step("delivered", "completed", "disputed", "cancelled");
      expect(await listStatuses(ticket)).toEqual([status]);
      expect(await listToldIds(ticket)).toEqual([]);
    },
  );
});

describe("the mark that the reporter has moved out", () => {
  const listMarks = (group) =>
    Promise.all(group.map(async (ticket) => (await ticket.get()).reporterLeft));
  async function reportTwo() {
    const ann = newResident(buildingId, flatA);
    // To the rule, a common area is like a neighbour's flat: a place in which the reporter has never lived.
    const group = [await report(flatA, ann), await report(flatC, ann)];
    async function move(eventType, unitId, unitIds) {
      tickets.answers["residency.homes"] = { unitIds };
      const details =
        eventType === "resident.verified"
          ? { relation: "tenant", method: "code" }
          : { reason: "ended" };
      await tickets.deliver(eventType, {
        residencyId: newId(),
        userId: ann.userId,
        buildingId,
        unitId,
        actorId: newId(),
        version: 2,
        ...details,
      });
      return listMarks(group);
    }
    return { group, move };
  }

  it("is set on all tickets of somebody who leaves the building, and is taken back when they return", async () => {
    const { move } = await reportTwo();
    expect(await move("resident.unverified", flatA, [])).toEqual([true, true]);
    expect(await move("resident.verified", flatB, [flatB])).toEqual([true, false]);
    expect(await move("resident.verified", flatA, [flatA, flatB])).toEqual([
      false,
      false,
    ]);
  });

  it("keeps no former flat of somebody who has deleted their account", async () => {
    const { group, move } = await reportTwo();
    await move("resident.unverified", flatA, []);
    await tickets.deliver("user.deleted", {
      userId: group[1].reporter.userId,
      version: 2,
    });
    expect(await stored.findOne({ _id: group[1].id })).not.toHaveProperty(
      "formerUnitIds",
    );
  });

  it("is not set by a move-out that was undone before its event arrived", async () => {
    const { move } = await reportTwo();
    expect(await move("resident.unverified", flatA, [flatA])).toEqual([false, false]);
  });

  it("follows the ticket's place after a move within the building", async () => {
    const { group, move } = await reportTwo();
    expect(await move("resident.unverified", flatA, [flatB])).toEqual([true, false]);
    await staff("tickets.update", { id: group[0].id, unitId: flatB });
    await staff("tickets.update", { id: group[1].id, unitId: flatA });
    expect(await listMarks(group)).toEqual([false, true]);
  });

  it.each([
    ["a resident who is marked", true, [flatA], true, false],
    ["a marked resident of another flat", true, [flatB], true, true],
    ["a former tenant who is not marked", false, [], true, true],
    ["staff who have never lived there", false, [], false, false],
  ])(
    "is corrected in an earlier release's ticket of %s",
    async (_, reporterLeft, unitIds, wasResident, isMarked) => {
      const ticket = await report();
      await stored.updateOne(
        { _id: ticket.id },
        { $set: { reporterLeft }, $unset: { residencyCheckedAt: "" } },
      );
      tickets.answers["residency.homes"] = { unitIds };
      tickets.answers["residency.everResident"] = {
        userIds: wasResident ? [ticket.reporter.userId] : [],
      };
      await migrate(tickets.broker.backbone, "tickets", convertTickets);
      await migrate(tickets.broker.backbone, "tickets", scheduleMoveOutCheck);
      await tickets.clock.advance(0);
      expect(await listMarks([ticket])).toEqual([isMarked]);
    },
  );

  it.each([
    ["a comment", "after", "READERS_UNCLEAR"],
    ["a comment", "only before", undefined],
    ["a reason to reopen", "after", "READERS_UNCLEAR"],
    ["a reason to reopen", "only before", undefined],
  ])(
    "decides whether staff are asked who reads their reply, if the reporter wrote %s %s the move-out under an earlier release",
    async (message, when, code) => {
      const ticket = await report();
      const { id, reporter } = ticket;
      await resolve(ticket);
      const send = tickets.as(reporter);
      if (message === "a comment")
        await send("tickets.createComment", { id, body: "I object." });
      else await send("tickets.transition", { id, to: "open", reason: "I object." });
      const residencyCheckedAt = later(new Date(), when === "after" ? -DAY_MS : DAY_MS);
      await stored.updateOne(
        { _id: id },
        { $set: { reporterLeft: true, residencyCheckedAt } },
      );
      await migrate(tickets.broker.backbone, "tickets", noteFormerReportersMessages);
      await migrate(tickets.broker.backbone, "tickets", convertTickets);
      const reply = staff("tickets.createComment", { id, body: "You are right." });
      expect((await reply.catch((error) => error)).code).toBe(code);
    },
  );
});
