/**
 * Tests that a ticket that has alerted staff to a danger stays open and urgent until staff declare a false alarm or
 * end it.
 */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { DAY_MS, HOUR_MS, later, newId } from "#backbone/basics";
import { completeTickets } from "../../../services/tickets/migrations/complete-tickets.ts";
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
const [TAP, GAS, SMOKE] = [
  "The tap drips.",
  "It smells strongly of gas.",
  "There is thick smoke coming from the boiler room.",
];

/** Sets up a building with business hours around the clock, in which each ticket has its own reporter. */
function openBuilding() {
  const [buildingId, unitId] = [newId(), newId()];
  tickets.answers["residency.membership"] = {
    verified: true,
    buildingId,
    relation: "owner",
    timeZone: "UTC",
    businessHours: { days: [1, 2, 3, 4, 5, 6, 7], from: "00:00", to: "24:00" },
  };
  const staff = tickets.as(newActor("staff", buildingId));
  async function report(description: string) {
    const reporter = tickets.as(newResident(buildingId, unitId));
    const sent = { unitId, category: "other", title: "Come", description };
    const { id } = await reporter("tickets.create", sent);
    const step = (to: string, more = {}) =>
      staff("tickets.transition", { id, to, ...more });
    const deferFor = (days: number) =>
      step("deferred", {
        deferUntil: later(tickets.clock(), days * DAY_MS).toISOString(),
      });
    const withdrawal = { id, to: "cancelled", reason: "It is gone." };
    return {
      id,
      get: () => staff("tickets.get", { id }),
      say: (body: string, isEmergency?: boolean) =>
        reporter("tickets.createComment", { id, body, isEmergency }),
      edit: (description: string) => reporter("tickets.update", { id, description }),
      withdraw: (more = {}) => reporter("tickets.transition", { ...withdrawal, ...more }),
      reopen: (reason: string) =>
        reporter("tickets.transition", { id, to: "open", reason }),
      accept: () => reporter("tickets.transition", { id, to: "closed" }),
      rate: () => reporter("tickets.rate", { id, rating: 5 }),
      merge: (duplicate, resolveDuplicates?: boolean) =>
        staff("tickets.merge", { id, duplicateIds: [duplicate.id], resolveDuplicates }),
      lower: () => staff("tickets.update", { id, priority: "normal" }),
      falseAlarm: (more = {}) =>
        staff("tickets.declareFalseAlarm", { id, message: "No danger.", ...more }),
      defer: () => deferFor(1),
      deferFor,
      cancel: () => step("cancelled", { reason: "Nothing found." }),
      async resolve() {
        if ((await this.get()).status === "open") await step("in_progress");
        return step("resolved", { resolution: "Done." });
      },
    };
  }
  const list = async (filter = {}) =>
    (await staff("tickets.list", { buildingId, ...filter })).items;
  const listAlarms = async () =>
    [
      ...(await tickets.published("ticket.danger_reported", { buildingId })),
      ...(await tickets.published("ticket.emergency_reported", { buildingId })),
    ].map(({ ticketId, version }) => ({ ticketId, key: `${ticketId}/${version}` }));
  return { buildingId, staff, report, list, listAlarms };
}

describe("comments that report a danger", () => {
  it.each(["resolve", "defer", "merge"])(
    "a comment about a new danger reopens a ticket as urgent after a %s",
    async (step) => {
      const { report, list } = openBuilding();
      const ticket = await report(TAP);
      await (step === "merge" ? (await report(TAP)).merge(ticket) : ticket[step]());
      await ticket.say("When do you come?");
      expect(await list({ danger: true })).toEqual([]);
      await tickets.clock.advance(HOUR_MS);
      await ticket.say(SMOKE);
      const [found] = await list({ danger: true });
      expect(found).toMatchObject({
        id: ticket.id,
        status: "open",
        priority: "urgent",
        danger: { kind: "fire", reportedAt: found.updatedAt },
      });
      expect(new Date(found.dueAt) <= later(tickets.clock(), 4 * HOUR_MS)).toBe(true);
    },
  );

  it.each([
    [GAS, true],
    [SMOKE, false],
  ])(
    "the comment %j on a duplicate of a gas leak ticket alerts staff (stays merged: %s)",
    async (text, staysMerged) => {
      const { report, listAlarms } = openBuilding();
      const [main, duplicate] = [await report(GAS), await report(TAP)];
      await main.merge(duplicate);
      await duplicate.say(text);
      expect(await listAlarms()).toHaveLength(2);
      expect((await duplicate.get()).mergedInto !== null).toBe(staysMerged);
    },
  );

  describe("after a danger comment has reopened a resolved ticket", () => {
    async function reopenByComment() {
      const ticket = await openBuilding().report(TAP);
      await ticket.resolve();
      await ticket.say(GAS);
      return ticket;
    }
    const illegal = { code: "ILLEGAL_TRANSITION" };

    it("the reporter's own request to reopen still succeeds, but only once", async () => {
      const ticket = await reopenByComment();
      const { dueAt } = await ticket.get();
      expect(await ticket.reopen("Not fixed.")).toMatchObject({
        status: "open",
        reason: "Not fixed.",
        resolution: null,
        danger: { kind: "gas" },
        dueAt,
      });
      expect(
        await tickets.published("ticket.status_changed", {
          ticketId: ticket.id,
          to: "open",
        }),
      ).toHaveLength(1);
      await expect(ticket.reopen("Again.")).rejects.toMatchObject(illegal);
    });

    it("the reporter can rate the ticket, but can close it only after staff have ended the danger", async () => {
      const ticket = await reopenByComment();
      await ticket.rate();
      await expect(ticket.accept()).rejects.toMatchObject({ code: "DANGER_OPEN" });
      await ticket.falseAlarm();
      expect(await ticket.accept()).toMatchObject({
        status: "closed",
        resolution: "Done.",
        rating: 5,
      });
    });

    it("the reporter can no longer close the ticket once staff have changed its status", async () => {
      const ticket = await reopenByComment();
      await ticket.defer();
      await expect(ticket.accept()).rejects.toMatchObject(illegal);
    });
  });

  it("after a gas leak is resolved, a comment about gas alerts staff only on a duplicate that had not mentioned gas before", async () => {
    const { report, listAlarms } = openBuilding();
    const [main, gasDuplicate, tapDuplicate] = [
      await report(GAS),
      await report(GAS),
      await report(TAP),
    ];
    for (const duplicate of [gasDuplicate, tapDuplicate]) await main.merge(duplicate);
    await main.resolve();
    for (const ticket of [main, gasDuplicate]) {
      await ticket.say(GAS);
      expect((await ticket.get()).status).toBe("resolved");
    }
    expect(await listAlarms()).toHaveLength(2);
    await tapDuplicate.say(GAS);
    expect(await listAlarms()).toHaveLength(3);
    expect((await tapDuplicate.get()).status).toBe("open");
  });

  it.each([
    [undefined, "open"],
    [false, "resolved"],
  ])(
    "a comment about gas with isEmergency %s leaves a resolved ticket and its duplicate %s",
    async (isEmergency, status) => {
      const { report, list } = openBuilding();
      const [main, duplicate] = [await report(TAP), await report(TAP)];
      await main.merge(duplicate);
      await main.resolve();
      await main.say(GAS, isEmergency);
      expect([await main.get(), await duplicate.get()]).toMatchObject([
        { status },
        { status, mergedInto: { id: main.id } },
      ]);
      expect(await list({ danger: true })).toHaveLength(status === "open" ? 1 : 0);
    },
  );

  it("thanks that mention gas close a resolved ticket without an alarm", async () => {
    const { report, listAlarms } = openBuilding();
    const ticket = await report(TAP);
    await ticket.resolve();
    expect((await ticket.withdraw({ to: "closed", reason: GAS })).status).toBe("closed");
    expect(await listAlarms()).toEqual([]);
  });

  it("the time of the first danger report is kept after a repeated alarm and after a merge", async () => {
    const { report, listAlarms } = openBuilding();
    const [main, ticket] = [await report(TAP), await report(GAS)];
    const { reportedAt } = (await ticket.get()).danger;
    await tickets.clock.advance(HOUR_MS);
    await ticket.say(GAS, true);
    expect(await listAlarms()).toHaveLength(2);
    expect((await main.merge(ticket)).danger.reportedAt).toBe(reportedAt);
  });
});

it("when staff add a danger to a ticket's description, the ticket is marked as dangerous unless it is resolved", async () => {
  const { report, staff, list } = openBuilding();
  const [open, resolved] = [await report(TAP), await report(TAP)];
  await resolved.resolve();
  for (const { id } of [open, resolved])
    await staff("tickets.update", { id, description: GAS });
  expect(await list({ danger: true })).toMatchObject([{ id: open.id }]);
});

describe("ending a danger", () => {
  it.each(["get", "defer"])(
    "a lower priority is rejected with the name of the right step, also after a %s",
    async (step) => {
      const ticket = await openBuilding().report(GAS);
      await ticket[step]();
      await expect(ticket.lower()).rejects.toMatchObject({
        code: "FALSE_ALARM_NEEDED",
        message: expect.stringContaining("/false-alarm"),
      });
      expect(await ticket.get()).toMatchObject({
        priority: "urgent",
        danger: { kind: "gas" },
      });
    },
  );

  it("a ticket that is only urgent, or whose danger is resolved, takes a lower priority and no false alarm", async () => {
    const { report, staff } = openBuilding();
    const [main, duplicate, resolved] = [
      await report(TAP),
      await report(TAP),
      await report(GAS),
    ];
    await staff("tickets.update", { id: duplicate.id, priority: "urgent" });
    await main.merge(duplicate);
    await resolved.resolve();
    for (const ticket of [main, resolved]) {
      await expect(ticket.falseAlarm()).rejects.toMatchObject({ code: "NO_DANGER" });
      expect((await ticket.lower()).priority).toBe("normal");
    }
    expect((await duplicate.get()).priority).toBe("normal");
  });

  it.each([
    [false, { status: "open", resolution: null }, [{ body: "No danger." }]],
    [true, { status: "resolved", resolution: "No danger." }, []],
  ])(
    "a false alarm with resolve: %s ends the danger of the duplicates too, and tells each reporter once",
    async (resolve, outcome, comments) => {
      const { report, staff } = openBuilding();
      const [main, duplicate] = [await report(TAP), await report(GAS)];
      await main.merge(duplicate);
      await main.falseAlarm({ resolve });
      for (const { id, get } of [main, duplicate]) {
        expect(await get()).toMatchObject({
          ...outcome,
          priority: "normal",
          danger: null,
        });
        expect((await staff("tickets.listComments", { id })).items).toMatchObject(
          comments,
        );
        expect((await staff("tickets.listHistory", { id })).items).toContainEqual(
          expect.objectContaining({ reason: "It was a false alarm." }),
        );
      }
    },
  );

  it.each([
    ["resolve", "lower"],
    ["falseAlarm", "resolve"],
  ])(
    "a ticket that is reopened after a %s and a %s alerts staff only when a new text reports its danger",
    async (...steps) => {
      const { report, list, listAlarms } = openBuilding();
      const [first, second] = [await report(GAS), await report(GAS)];
      for (const ticket of [first, second])
        for (const step of steps) await ticket[step]();
      await first.say(GAS);
      await second.reopen("Not fixed.");
      await second.edit(`${GAS} Please ring twice.`);
      expect(await list({ danger: true })).toEqual([]);
      await first.reopen("It smells of gas again.");
      await second.say(GAS);
      expect(await list({ danger: true })).toMatchObject(
        Array(2).fill({ priority: "urgent", danger: { kind: "gas" } }),
      );
      expect(await listAlarms()).toHaveLength(4);
    },
  );

  it("a bulk step takes only those dangers off the desk that the request names", async () => {
    const { report, staff } = openBuilding();
    const ids = [
      (await report(TAP)).id,
      (await report(GAS)).id,
      (await report(SMOKE)).id,
    ];
    const send = (step) => staff("tickets.transitionMany", { ids, ...step });
    expect((await send({ to: "in_progress" })).changed).toEqual(ids);
    expect(
      await send({ to: "resolved", resolution: "Done.", dangerIds: [ids[1]] }),
    ).toMatchObject({
      changed: ids.slice(0, 2),
      refused: [
        {
          id: ids[2],
          code: "DANGER_UNCONFIRMED",
          message: expect.stringContaining("fire"),
        },
      ],
    });
  });

  it("an incident names the danger of a linked ticket, and is resolved only by a request that names it too", async () => {
    const { report, staff, buildingId } = openBuilding();
    const ticket = await report(GAS);
    const ticketIds = [ticket.id];
    const { id } = await staff("tickets.createIncident", {
      id: buildingId,
      title: "No heating",
      text: "We know.",
      ticketIds,
    });
    expect((await staff("tickets.listIncidentTickets", { id })).items).toMatchObject([
      { danger: { name: "Gas" } },
    ]);
    const resolve = (dangerIds) =>
      staff("tickets.resolveIncident", { id, resolution: "Done.", dangerIds });
    await expect(resolve(undefined)).rejects.toMatchObject({
      code: "DANGER_UNCONFIRMED",
    });
    await resolve(ticketIds);
    expect((await ticket.get()).status).toBe("resolved");
  });

  it.each([
    [TAP, "get", null],
    [TAP, "resolve", null],
    [SMOKE, "get", null],
    [GAS, "get", { kind: "gas" }],
  ])(
    "a merge does not bring back a resolved gas leak, unless the main ticket has one: “%s” after a %s",
    async (text, step, danger) => {
      const { report, list } = openBuilding();
      const [main, duplicate] = [await report(text), await report(GAS)];
      await main[step]();
      await duplicate.resolve();
      await main.merge(duplicate);
      if (step === "resolve") await main.reopen("Not fixed.");
      expect(await duplicate.get()).toMatchObject({ status: "open", danger });
      await duplicate.say(GAS);
      expect(await list({ danger: true })).toContainEqual(
        expect.objectContaining({
          id: danger ? main.id : duplicate.id,
          danger: expect.objectContaining({ kind: "gas" }),
        }),
      );
    },
  );

  it("a merge into a resolved ticket never resolves a danger, not even a deferred one", async () => {
    const { report } = openBuilding();
    const [main, duplicate] = [await report(TAP), await report(GAS)];
    await main.resolve();
    await duplicate.defer();
    expect(await main.merge(duplicate, true)).toMatchObject({
      status: "open",
      danger: { kind: "gas" },
    });
  });

  it.each([
    [GAS, 1, "open"],
    [GAS, 30, "deferred"],
    [TAP, 1, "deferred"],
  ])(
    "a ticket that is deferred for a week, and takes the duplicate '%s' deferred for %d days, is %s",
    async (text, days, status) => {
      const { report } = openBuilding();
      const [main, duplicate] = [await report(TAP), await report(text)];
      await main.deferFor(7);
      await duplicate.deferFor(days);
      expect(await main.merge(duplicate)).toMatchObject({ status });
      expect(await duplicate.get()).toMatchObject({ status });
    },
  );

  it("the export names a ticket's danger in its last column", async () => {
    const { report, staff, buildingId } = openBuilding();
    await report(GAS);
    expect((await staff("tickets.exportCsv", { buildingId })).csv).toMatch(
      /,danger\s.*,gas\s*$/s,
    );
  });
});

describe("withdrawal of a ticket by its reporter", () => {
  const WORSE = "Forget the knob. It smells of gas in the kitchen";
  it.each([
    [TAP, WORSE, undefined, "open", 1],
    [TAP, WORSE, false, "cancelled", 0],
    [TAP, "Forget the knob, and come now.", true, "open", 1],
    [TAP, "I have tightened it myself.", undefined, "cancelled", 0],
    [GAS, "The smell has gone", undefined, "open", 1],
    [GAS, WORSE, undefined, "open", 1],
    [GAS, SMOKE, undefined, "open", 2],
  ])(
    "“%s”, withdrawn with “%s” and isEmergency %s, is %s after %d alarms in all",
    async (text, reason, isEmergency, status, count) => {
      const { report, list, listAlarms } = openBuilding();
      expect((await (await report(text)).withdraw({ reason, isEmergency })).status).toBe(
        status,
      );
      expect(await listAlarms()).toHaveLength(count);
      expect(await list({ danger: true, awaitsReply: true })).toHaveLength(
        status === "open" ? 1 : 0,
      );
    },
  );

  it("after a false alarm, a reason with the same danger keeps the ticket open without a second alarm", async () => {
    const { report, listAlarms } = openBuilding();
    const ticket = await report(GAS);
    await ticket.falseAlarm();
    expect((await ticket.withdraw({ reason: WORSE })).status).toBe("open");
    expect(await listAlarms()).toHaveLength(1);
  });

  async function mergeThree() {
    const building = openBuilding();
    const all = [
      await building.report(TAP),
      await building.report(GAS),
      await building.report(TAP),
    ];
    for (const duplicate of all.slice(1)) await all[0].merge(duplicate);
    return { ...building, all, main: all[0] };
  }

  it("withdrawing a main ticket leaves its duplicates open with running deadlines, and does not show them the reason", async () => {
    const { main, list } = await mergeThree();
    expect((await main.withdraw()).status).toBe("cancelled");
    const open = { mergedInto: null, reason: null, sla: [{}, { paused: false }] };
    expect(await list({ status: ["open"], sort: "created" })).toMatchObject([
      { ...open, danger: { kind: "gas" } },
      { ...open, danger: null },
    ]);
    await tickets.clock.advance(5 * HOUR_MS);
    expect(await list({ breached: true })).toMatchObject([{ danger: { kind: "gas" } }]);
  });

  it("withdrawing a main ticket does not mark its duplicates as dangerous again after a false alarm", async () => {
    const { main, list } = await mergeThree();
    await main.falseAlarm();
    await main.withdraw();
    expect(await list({ status: ["open"], danger: false })).toHaveLength(2);
  });

  it("unlike a withdrawal, a cancellation by staff also cancels all duplicates", async () => {
    const { main, all } = await mergeThree();
    await main.cancel();
    for (const ticket of all) expect((await ticket.get()).status).toBe("cancelled");
  });

  it.each([true, false])(
    "keepDangerOpen: %s is accepted, and has no effect",
    async (keepDangerOpen) => {
      const ticket = await openBuilding().report(GAS);
      expect((await ticket.withdraw({ keepDangerOpen })).status).toBe("open");
    },
  );

  it("withdrawing a danger ticket only adds a comment, until staff declare a false alarm", async () => {
    const { report, staff } = openBuilding();
    const ticket = await report(GAS);
    const { id } = ticket;
    expect(await ticket.withdraw()).toMatchObject({ status: "open", priority: "urgent" });
    expect((await staff("tickets.listComments", { id })).items).toMatchObject([
      { body: "It is gone.", isWithdrawal: true },
    ]);
    expect(
      await tickets.published("ticket_comment.created", { ticketId: id }),
    ).toHaveLength(1);
    await ticket.falseAlarm();
    expect((await ticket.withdraw()).status).toBe("cancelled");
  });
});

it.each([
  [GAS, "system:marketplace", "delivered", "in_progress"],
  [GAS, newId(), "disputed", "in_progress"],
  [GAS, newId(), "delivered", "resolved"],
  [TAP, "system:marketplace", "delivered", "resolved"],
  [TAP, newId(), "disputed", "resolved"],
])(
  "completing a marketplace job resolves its ticket, but neither automatic completion nor a decision resolves a danger: “%s” (%#)",
  async (text, actorId, from, status) => {
    const { report, buildingId } = openBuilding();
    const ticket = await report(text);
    const now = tickets.clock().toISOString();
    const job = {
      jobId: newId(),
      quoteId: newId(),
      title: "A new valve",
      providerId: newId(),
      providerUserId: newId(),
      customerId: newId(),
      buildingId,
      ticketId: ticket.id,
      startsAt: now,
      endsAt: now,
      reason: null,
      amount: 5_000,
      currency: "EUR",
      commission: 500,
      refundAmount: null,
      paymentId: null,
      actorId,
    };
    for (const step of [
      { from: "payment_pending", to: "booked", version: 2 },
      { from, to: "completed", version: 5 },
    ])
      await tickets.deliver("job.status_changed", { ...job, ...step });
    expect((await ticket.get()).status).toBe(status);
  },
);

it("the danger filter includes dangers stored by earlier releases, and excludes tickets that are only urgent", async () => {
  const { report, list, staff } = openBuilding();
  const [old, urgent] = [await report(GAS), await report(TAP)];
  await staff("tickets.update", { id: urgent.id, priority: "urgent" });
  await tickets.db
    .collection("tickets")
    .updateOne({ _id: old.id }, { $unset: { toldDanger: "" } });
  await completeTickets(tickets.db);
  expect(await list({ danger: true })).toMatchObject([{ id: old.id }]);
  expect(await list({ danger: false })).toMatchObject([{ id: urgent.id }]);
});

/** Set `DANGER_SEED` and `DANGER_RUNS` to repeat a run or to try more sequences. */
it("in random sequences of actions, a ticket that alerted staff stays open and urgent until staff act on it", async () => {
  const BY_STAFF = ["falseAlarm", "defer", "resolve", "cancel"];
  const weights = { report: 2, say: 5, merge: 4, withdraw: 3, reopen: 2, resolve: 2 };
  const names = Object.entries(weights).flatMap(([name, n]) => Array(n).fill(name));
  const texts = fc.constantFrom(TAP, GAS, SMOKE);
  const steps = fc.record({
    name: fc.constantFrom(
      ...names,
      ...BY_STAFF,
      "lower",
      "lower",
      "resolveAll",
      "edit",
      "accept",
      "findLater",
    ),
    at: fc.nat(11),
    other: fc.nat(11),
    text: texts,
    answer: fc.constantFrom(undefined, undefined, true, false),
  });
  const sequences = fc.tuple(
    fc.array(texts, { minLength: 3, maxLength: 3 }),
    fc.array(steps, { maxLength: 25, size: "max" }),
  );

  async function play([first, sequence]) {
    const { report, list, listAlarms, staff } = openBuilding();
    const allTickets = [];
    for (const text of first) allTickets.push(await report(text));
    const [seen, alerted] = [new Set<string>(), new Set<string>()];
    async function noteAlarms() {
      for (const { ticketId, key } of await listAlarms())
        if (!seen.has(key)) {
          seen.add(key);
          alerted.add(ticketId);
        }
    }
    const loadAll = () => Promise.all(allTickets.map((ticket) => ticket.get()));
    await noteAlarms();
    let before = await loadAll();
    for (const { name, at, other, text, answer } of sequence) {
      const ticket = allTickets[at % allTickets.length];
      const special = {
        report: async () => allTickets.push(await report(text)),
        merge: () => ticket.merge(allTickets[other % allTickets.length], answer),
        withdraw: () => ticket.withdraw({ reason: text, isEmergency: answer }),
        falseAlarm: () => ticket.falseAlarm({ resolve: answer }),
        resolveAll: () =>
          staff("tickets.transitionMany", {
            ids: before.filter(({ mergedInto }) => !mergedInto).map(({ id }) => id),
            to: "resolved",
            resolution: "Done.",
            skipStart: true,
          }),
        findLater: () =>
          tickets.deliver("ai.danger_found", {
            ticketId: ticket.id,
            writtenAt: tickets.clock().toISOString(),
            danger: "medical",
            provider: "local",
            model: "any",
          }),
      };
      const isDone = await (special[name]?.() ?? ticket[name](text, answer)).then(
        () => true,
        (error) => (error.status < 500 ? false : Promise.reject(error)),
      );
      if (isDone && BY_STAFF.includes(name))
        for (const { id, mergedInto } of before)
          if ([id, mergedInto?.id].includes(ticket.id)) alerted.delete(id);
      const alarmsBefore = seen.size;
      await noteAlarms();

      const after = await loadAll();
      const dangerList = await list({ danger: true });
      for (const { id, mergedInto } of after.filter(({ id }) => alerted.has(id)))
        expect(
          dangerList.find((item) => item.id === (mergedInto?.id ?? id)),
        ).toMatchObject({
          status: expect.stringMatching(/^(open|in_progress)$/),
          priority: "urgent",
          danger: { advice: expect.any(String) },
        });
      const changed = before.filter(({ status }, n) => status !== after[n].status);
      if (name === "withdraw")
        expect(changed.filter(({ id }) => id !== ticket.id)).toEqual([]);
      if (name === "withdraw" && (answer ?? text !== TAP)) expect(changed).toEqual([]);
      if (name === "merge" && !answer)
        for (const { id } of changed)
          expect(after.find((item) => item.id === id).status).not.toBe("resolved");
      if (name === "say" && !answer && seen.size === alarmsBefore)
        expect(changed).toEqual([]);
      before = after;
    }
  }

  await fc.assert(fc.property(sequences, play), {
    seed: Number(process.env.DANGER_SEED ?? 1),
    numRuns: Number(process.env.DANGER_RUNS ?? 20),
  });
});
