/** The clocks of a ticket's service level. */

import { describe, expect, it } from "@jest/globals";
import fc from "fast-check";
import {
  applyAutomaticChange,
  assign,
  listAllowedStatuses,
  type TicketDoc,
  transition,
} from "../../services/tickets/model.ts";
import {
  all,
  full,
  later,
  now,
  reporter,
  staff,
  ticket,
} from "../support/fixtures/tickets-model.ts";

describe("the clocks of the service level", () => {
  const at = (text: string) => new Date(`2026-03-${text}:00Z`);
  const due = (one: TicketDoc) => one.sla.solution.dueAt.toISOString().slice(8, 16);

  it("the first response is staff's first step, assignment or public comment; the reporter's own steps are none", () => {
    expect(
      transition(ticket(), full("cancelled"), reporter, later).sla.first_response.metAt,
    ).toBeNull();
    expect(
      transition(ticket(), full("in_progress"), staff, later).sla.first_response.metAt,
    ).toEqual(later);
    expect(assign(ticket(), "staff", later).sla.first_response.metAt).toEqual(later);
    const first = assign(ticket(), "staff", later);
    expect(
      transition(first, full("in_progress"), staff, at("02T12:00")).sla.first_response
        .metAt,
    ).toEqual(later);
  });

  it("the solution's stands still while the ticket is deferred, and goes on with what was left", () => {
    // Due on Thursday 11:00 in Berlin; two of thirty hours are gone when it is deferred.
    expect(due(ticket())).toBe("05T10:00");
    const deferred = transition(
      ticket(),
      { to: "deferred", deferUntil: at("10T07:00") },
      staff,
      at("02T12:00"),
    );
    expect(deferred.sla.solution.leftMs).toBe(28 * 3_600_000);
    const open = applyAutomaticChange(deferred, { to: "open" }, at("10T07:00"));
    // From Tuesday 08:00: ten, ten, eight hours.
    expect(due(open)).toBe("12T15:00");
  });

  it("is met when it is resolved, and runs again with what was left when it is returned", () => {
    const resolved = transition(
      ticket({ status: "in_progress" }),
      full("resolved"),
      staff,
      at("02T12:00"),
    );
    expect(resolved.sla.solution.metAt).toEqual(at("02T12:00"));
    const returned = transition(resolved, full("open"), reporter, at("04T12:00"));
    expect(returned.sla.solution).toMatchObject({ metAt: null, leftMs: null });
    expect(due(returned)).toBe("09T10:00");
  });

  it("whatever happens, they stand still exactly while the ticket is deferred, resolved or over", () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.constantFrom(...all), fc.integer({ min: 1, max: 200 })), {
          maxLength: 20,
        }),
        (steps) => {
          let one = ticket();
          let time = now.getTime();
          for (const [to, hours] of steps) {
            time += hours * 3_600_000;
            const moment = new Date(time);
            const step = { ...full(to), deferUntil: new Date(time + 1) };
            if (listAllowedStatuses(one, staff).includes(to))
              one = transition(one, step, staff, moment);
            const runs = one.status === "open" || one.status === "in_progress";
            expect([one.status, one.sla.solution.leftMs === null]).toEqual([
              one.status,
              runs,
            ]);
          }
        },
      ),
    );
  });
});
