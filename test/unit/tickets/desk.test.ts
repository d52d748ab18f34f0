/** Tests the ticket desk: round-robin assignment, stand-ins, SLA clocks, duplicates and totals. */
import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { businessTimeBetween, type Calendar, DEFAULT_HOURS } from "#shared/business-time";
import { summariseGroups } from "../../../services/tickets/desk/totals.ts";
import { buildEscalationJobs } from "../../../services/tickets/hours/escalate.ts";
import { applyServiceLevel } from "../../../services/tickets/hours/recalculate.ts";
import {
  buildDefaultSettings,
  listSpecialDays,
} from "../../../services/tickets/hours/service.ts";
import { markAsDuplicate } from "../../../services/tickets/merging/merge.ts";
import { newTicket, type TicketDoc } from "../../../services/tickets/model.ts";
import { DEFAULT_TARGET_HOURS } from "../../../services/tickets/sla.ts";
import {
  chooseAssignment,
  listStandIns,
  type TeamDoc,
} from "../../../services/tickets/teams/team.ts";

const NOW = new Date("2026-03-02T10:00:00Z");
const calendar: Calendar = { timeZone: "Europe/Berlin", hours: DEFAULT_HOURS };
const ticket = (changes: Partial<TicketDoc> = {}, now = NOW): TicketDoc => {
  const params = {
    unitId: "unit",
    category: "noise",
    title: "Tap",
    description: "It drips.",
  } as const;
  return {
    ...newTicket(
      "id",
      1,
      params,
      { buildingId: "house", reporterId: "ann", calendar, targets: DEFAULT_TARGET_HOURS },
      now,
    ),
    ...changes,
  };
};

describe("ticket teams", () => {
  const stamp = { version: 1, createdAt: NOW, updatedAt: NOW };
  const team = (
    assignedCount: number,
    absentIds: readonly string[],
    assigns = true,
  ): TeamDoc => ({
    _id: "team",
    buildingId: "house",
    name: "House",
    categories: ["noise"],
    assigns,
    given: assignedCount,
    ...stamp,
    members: ["a", "b", "c"].map((userId) => ({
      userId,
      awayUntil: absentIds.includes(userId) ? new Date(NOW.getTime() + 1) : null,
    })),
  });

  it("assigns tickets evenly among the members who are not absent", async () => {
    await fc.assert(
      fc.property(fc.subarray(["a", "b", "c"]), (absentIds) => {
        const availableIds = ["a", "b", "c"].filter(
          (userId) => !absentIds.includes(userId),
        );
        const assignees = Array.from(
          { length: 6 * 3 },
          (_, assignedCount) =>
            chooseAssignment(team(assignedCount, absentIds), NOW).assigneeId,
        );
        for (const userId of availableIds)
          expect(assignees.filter((id) => id === userId)).toHaveLength(
            assignees.length / availableIds.length,
          );
        if (availableIds.length === 0)
          expect(new Set(assignees)).toEqual(new Set([null]));
      }),
    );
  });

  it("a team without automatic assignment notifies all members who are not absent", () => {
    expect(chooseAssignment(team(5, ["b"], false), NOW)).toEqual({
      teamId: "team",
      assigneeId: null,
      watcherIds: ["a", "c"],
    });
  });

  it.each([
    ["nobody", null, ["a", "c"]],
    ["who is away", "b", ["a", "c"]],
    ["who is there", "a", undefined],
    ["somebody else", "d", undefined],
  ])(
    "picks stand-ins to notify only if the assignee is missing or absent (%s): %j -> %j",
    (_, assigneeId, expectedIds) =>
      expect(listStandIns(team(0, ["b"]).members, assigneeId, NOW)).toEqual(expectedIds),
  );
});

describe("SLA clocks after a change of business hours", () => {
  const withHoliday = { ...calendar, special: { "2026-03-03": [] } };

  it("a ticket keeps its remaining business time", async () => {
    await fc.assert(
      fc.property(fc.integer({ min: 0, max: 4 * 3_600_000 }), (elapsedMs) => {
        const now = new Date(NOW.getTime() + elapsedMs);
        const before = ticket();
        const after = applyServiceLevel(
          before,
          { calendar: withHoliday, targets: DEFAULT_TARGET_HOURS },
          now,
        ) as TicketDoc;
        const remainingMs = businessTimeBetween(now, before.sla.solution.dueAt, calendar);
        expect(businessTimeBetween(now, after.sla.solution.dueAt, withHoliday)).toBe(
          remainingMs,
        );
        expect(after.version).toBe(before.version + 1);
      }),
    );
  });

  it("reapplying the same business hours changes nothing, and new hours don't move a deadline that has passed", () => {
    const unchangedTicket = ticket({ targets: DEFAULT_TARGET_HOURS });
    expect(
      applyServiceLevel(
        unchangedTicket,
        { calendar, targets: DEFAULT_TARGET_HOURS },
        NOW,
      ),
    ).toBeUndefined();
    const later = new Date("2026-05-02T10:00:00Z");
    const overdueTicket = applyServiceLevel(
      ticket(),
      { calendar: withHoliday, targets: DEFAULT_TARGET_HOURS },
      later,
    ) as TicketDoc;
    expect(overdueTicket).toMatchObject({ sla: ticket().sla, version: 1 });
  });
});

it("an escalation that is due at closing time is sent the next business morning", () => {
  const openTicket = ticket();
  const dueAt = new Date("2026-03-06T17:00:00Z");
  const dueAtClosing = {
    ...openTicket,
    sla: { ...openTicket.sla, solution: { ...openTicket.sla.solution, dueAt } },
  };
  const [first] = buildEscalationJobs(dueAtClosing, "solution", [
    { afterHours: 0, to: "manager" },
  ]);
  expect(first?.dueAt?.toISOString()).toBe("2026-03-09T07:00:00.001Z");
});

it("in December, the closed days include next year's holidays", async () => {
  const leapDay = { date: "2024-02-29", yearly: true, hours: [] };
  const settings = {
    ...buildDefaultSettings("house"),
    holidays: { country: "DE" },
    days: [leapDay],
  };
  const days = await listSpecialDays(settings, new Date("2026-12-23T12:00:00Z"));
  const dates = days.map(({ date }) => date);
  expect(dates).toEqual(
    expect.arrayContaining(["2027-01-01", "2027-12-25", "2028-01-01"]),
  );
  expect(dates).not.toContain("2027-02-29");
});

it("a duplicate takes the main ticket's status and assignee, and its SLA clock pauses", () => {
  const main = ticket({
    _id: "main",
    number: 2,
    status: "in_progress",
    assigneeId: "carl",
  });
  const duplicate = markAsDuplicate(ticket(), main, NOW);
  expect(duplicate).toMatchObject({
    status: "in_progress",
    assigneeId: "carl",
    mergedInto: { id: "main", number: 2 },
  });
  expect(duplicate.sla.solution.leftMs).toBeGreaterThan(0);
});

it("sums the ticket counts of several groups", () => {
  const group = {
    status: "open",
    rank: 3,
    category: "noise",
    overdue: true,
    breached: false,
    unassigned: true,
  };
  const sum = summariseGroups([
    { _id: group, count: 2 },
    { _id: { ...group, status: "deferred", overdue: false }, count: 3 },
  ]);
  expect(sum).toEqual({
    total: 5,
    overdue: 2,
    breached: 0,
    unassigned: 5,
    byStatus: { open: 2, deferred: 3 },
    byPriority: { urgent: 5 },
    byCategory: { noise: 5 },
  });
});
