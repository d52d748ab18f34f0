/** Tests the state machine of tickets, and who may change them. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import type { Actor } from "#shared/actor";
import { assign, comment, rate, update } from "../../../services/tickets/edits.ts";
import { newTicket } from "../../../services/tickets/model.ts";
import { canSee, listAllowedStatuses } from "../../../services/tickets/rights.ts";
import { type StatusChange, transition } from "../../../services/tickets/transitions.ts";
import {
  all,
  asked,
  full,
  later,
  now,
  person,
  place,
  reporter,
  staff,
  TRANSITIONS,
  ticket,
} from "../../support/fixtures/tickets-model.ts";

const foreignStaff = person("other", { role: "manager", buildingId: "another house" });

describe("tickets", () => {
  it("a new ticket is open, has trimmed texts and version 1, and gets a due date from its priority", () => {
    expect(ticket()).toMatchObject({
      status: "open",
      title: "Tap",
      description: "drips",
      version: 1,
      priority: "normal",
    });
    const dueTimes = (["urgent", "high", "normal", "low"] as const).map((priority) =>
      newTicket("id", 1, { ...asked, priority }, place, now)
        .sla.solution.dueAt.toISOString()
        .slice(0, 16),
    );
    // Counted from Monday 11:00 in Berlin, with ten business hours a day.
    expect(dueTimes).toEqual([
      "2026-03-02T14:00",
      "2026-03-03T10:00",
      "2026-03-05T10:00",
      "2026-03-09T10:00",
    ]);
  });

  it.each(all.flatMap((from) => all.map((to) => [from, to] as const)))(
    "staff can move a ticket from %s to %s only if the transition table allows it",
    (from, to) => {
      const before = ticket({ status: from });
      if (TRANSITIONS[from].includes(to))
        expect(transition(before, full(to), staff, now)).toMatchObject({
          status: to,
          version: 2,
        });
      else
        expect(() => transition(before, full(to), staff, now)).toThrow(
          expect.objectContaining({
            code: "ILLEGAL_TRANSITION",
            data: { legal: [...TRANSITIONS[from]] },
          }),
        );
    },
  );

  it("the reporter can cancel an open ticket and close or reopen a resolved one, and outsiders can't see it", () => {
    const listLegalSteps = (actor: Actor) =>
      Object.fromEntries(
        all.map((status) => [status, listAllowedStatuses(ticket({ status }), actor)]),
      );
    const noSteps = Object.fromEntries(all.map((status) => [status, []]));
    expect(listLegalSteps(reporter)).toEqual({
      ...noSteps,
      open: ["cancelled"],
      resolved: ["closed", "open"],
    });
    expect(canSee(reporter, ticket())).toBe(true);
    expect(canSee(staff, ticket())).toBe(true);
    expect(canSee(foreignStaff, ticket())).toBe(false);
    expect(canSee(person("stranger"), ticket())).toBe(false);
  });

  it.each([
    ["open", "cancelled", "reason"],
    ["in_progress", "resolved", "resolution"],
    ["open", "deferred", "deferUntil"],
    ["resolved", "open", "reason"],
  ] as const)(
    "rejects the transition from %s to %s without the field %s",
    (from, to, field) => {
      const { [field]: _, ...step } = full(to);
      expect(() =>
        transition(ticket({ status: from }), step as StatusChange, staff, now),
      ).toThrow(
        expect.objectContaining({
          data: { errors: [{ path: `/${field}`, message: "is required" }] },
        }),
      );
    },
  );

  it("rejects deferring a ticket to a time that is not in the future", () => {
    const step = { to: "deferred", deferUntil: now } as const;
    expect(() => transition(ticket(), step, staff, now)).toThrow(
      "deferUntil must be in the future.",
    );
  });

  it("keeps the resolution when a ticket is closed, and drops it when the ticket is reopened", () => {
    const resolved = transition(
      ticket({ status: "in_progress" }),
      full("resolved"),
      staff,
      now,
    );
    expect(transition(resolved, { to: "closed" }, reporter, now).resolution).toBe("done");
    expect(transition(resolved, full("open"), reporter, now)).toMatchObject({
      resolution: null,
      reason: "because",
    });
  });

  it("for any sequence of transitions, only legal ones increase the version, and a final status never changes", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.constantFrom(...all), fc.constantFrom(staff, reporter)), {
          maxLength: 30,
        }),
        (steps) => {
          let current = ticket();
          let expectedVersion = 1;
          for (const [to, actor] of steps) {
            const isLegal = listAllowedStatuses(current, actor).includes(to);
            if (!isLegal)
              expect(() => transition(current, full(to), actor, now)).toThrow();
            else {
              current = transition(current, full(to), actor, now);
              expectedVersion++;
            }
          }
          expect(current.version).toBe(expectedVersion);
          if (current.status === "closed" || current.status === "cancelled")
            expect(listAllowedStatuses(current, staff)).toEqual([]);
        },
      ),
    );
  });

  it("the reporter can edit an open ticket's text, staff can also edit its other fields, and nobody can edit a finished ticket", () => {
    expect(update(ticket(), { title: "Taps" }, reporter, now)).toMatchObject({
      title: "Taps",
      version: 2,
    });
    expect(() => update(ticket(), { priority: "urgent" }, reporter, now)).toThrow(
      "staff can change category, priority or place",
    );
    expect(() => update(ticket(), { unitId: "lift" }, reporter, now)).toThrow("place");
    expect(update(ticket(), { unitId: "lift" }, staff, now).unitId).toBe("lift");
    expect(() =>
      update(ticket({ status: "in_progress" }), { title: "x" }, reporter, now),
    ).toThrow("being worked on");
    const urgent = update(ticket(), { priority: "urgent" }, staff, later);
    expect(urgent.sla.solution.dueAt.toISOString()).toBe("2026-03-02T14:00:00.000Z");
    for (const status of ["closed", "cancelled"] as const) {
      expect(() => update(ticket({ status }), { title: "x" }, staff, now)).toThrow(
        "can't be changed any more",
      );
      expect(() => assign(ticket({ status }), "staff", now)).toThrow(
        "can't be changed any more",
      );
    }
    expect(assign(ticket(), "staff", now)).toMatchObject({
      assigneeId: "staff",
      version: 2,
    });
  });

  it("only the reporter can rate a ticket, only once, and only after it is resolved", () => {
    const resolved = ticket({ status: "resolved" });
    expect(rate(resolved, 4, reporter, now)).toMatchObject({ rating: 4, version: 2 });
    expect(() => rate(resolved, 4, staff, now)).toThrow("Only the reporter");
    expect(() => rate(ticket(), 4, reporter, now)).toThrow(
      "The ticket is open. It can be rated after it is resolved.",
    );
    expect(() => rate(ticket({ status: "closed", rating: 1 }), 4, reporter, now)).toThrow(
      "already been rated",
    );
  });

  it("only staff can add internal comments, and nobody can comment on a closed ticket", () => {
    expect(comment(ticket(), "public", reporter, later)).toEqual(ticket());
    expect(() => comment(ticket(), "internal", reporter, now)).toThrow(
      "Only the building's staff",
    );
    expect(
      comment(ticket(), "internal", staff, later).sla.first_response.metAt,
    ).toBeNull();
    expect(comment(ticket(), "public", staff, later)).toMatchObject({
      version: 2,
      sla: { first_response: { metAt: later } },
    });
    expect(() => comment(ticket({ status: "closed" }), "public", staff, now)).toThrow(
      "can't be changed any more",
    );
  });
});
