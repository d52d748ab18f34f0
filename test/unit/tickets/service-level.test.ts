/** Tests the SLA clocks of a ticket: first response and solution. */

import { describe, expect, it } from "@jest/globals";
import * as fc from "fast-check";
import { HOUR_MS } from "#backbone/basics";
import { businessTimeBetween } from "#shared/business-time";
import { assign, prioritise } from "../../../services/tickets/edits.ts";
import type { TicketDoc } from "../../../services/tickets/model.ts";
import { listAllowedStatuses } from "../../../services/tickets/rights.ts";
import { DEFAULT_TARGET_HOURS } from "../../../services/tickets/sla.ts";
import {
  applyAutomaticChange,
  transition,
} from "../../../services/tickets/transitions.ts";
import {
  all,
  full,
  later,
  now,
  reporter,
  staff,
  ticket,
} from "../../support/fixtures/tickets-model.ts";

describe("SLA clocks", () => {
  const at = (text: string) => new Date(`2026-03-${text}:00Z`);
  const getDueTime = (current: TicketDoc) =>
    current.sla.solution.dueAt.toISOString().slice(8, 16);

  it("the first status change or assignment by staff counts as the first response, but one by the reporter does not", () => {
    expect(
      transition(ticket(), full("cancelled"), reporter, later).sla.first_response.metAt,
    ).toBeNull();
    expect(
      transition(ticket(), full("in_progress"), staff, later).sla.first_response.metAt,
    ).toEqual(later);
    expect(assign(ticket(), "staff", later).sla.first_response.metAt).toEqual(later);
    const assigned = assign(ticket(), "staff", later);
    expect(
      transition(assigned, full("in_progress"), staff, at("02T12:00")).sla.first_response
        .metAt,
    ).toEqual(later);
  });

  it("the resolution clock pauses while a ticket is deferred, and resumes with the remaining time", () => {
    // The ticket is due on Thursday at 11:00 in Berlin. Two of its thirty business hours have passed when it is
    // deferred.
    expect(getDueTime(ticket())).toBe("05T10:00");
    const deferred = transition(
      ticket(),
      { to: "deferred", deferUntil: at("10T07:00") },
      staff,
      at("02T12:00"),
    );
    expect(deferred.sla.solution.leftMs).toBe(28 * 3_600_000);
    const reopened = applyAutomaticChange(deferred, { to: "open" }, at("10T07:00"));
    // The remaining 28 hours count from Tuesday 08:00: ten on Tuesday, ten on Wednesday and eight on Thursday.
    expect(getDueTime(reopened)).toBe("12T15:00");
  });

  it("resolving a ticket meets the resolution target, and reopening it resumes the clock with the remaining time", () => {
    const resolved = transition(
      ticket({ status: "in_progress" }),
      full("resolved"),
      staff,
      at("02T12:00"),
    );
    expect(resolved.sla.solution.metAt).toEqual(at("02T12:00"));
    const returned = transition(resolved, full("open"), reporter, at("04T12:00"));
    expect(returned.sla.solution).toMatchObject({ metAt: null, leftMs: null });
    expect(getDueTime(returned)).toBe("09T10:00");
  });

  it("for any sequence of priorities, deferrals and reopenings, the deadline leaves the target minus the hours used", async () => {
    const changes = fc.constantFrom(
      "low",
      "normal",
      "high",
      "urgent",
      "deferred",
      "resolved",
      "open",
      "open",
    );
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(changes, fc.integer({ min: 0, max: 40 })), { maxLength: 12 }),
        (steps) => {
          let [current, time, usedMs] = [ticket(), now, 0];
          for (const [change, hours] of steps) {
            const next = new Date(time.getTime() + hours * HOUR_MS);
            if (current.status === "open")
              usedMs += businessTimeBetween(time, next, current.calendar);
            time = next;
            current =
              change in DEFAULT_TARGET_HOURS
                ? prioritise(current, change, time)
                : applyAutomaticChange(current, { to: change }, time);
            if (current.status === "open")
              expect(
                businessTimeBetween(time, current.sla.solution.dueAt, current.calendar),
              ).toBe(
                Math.max(
                  0,
                  DEFAULT_TARGET_HOURS[current.priority].solution * HOUR_MS - usedMs,
                ),
              );
          }
        },
      ),
    );
  });

  it("for any sequence of transitions, the resolution clock runs only while the ticket is open or in progress", async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.constantFrom(...all), fc.integer({ min: 1, max: 200 })), {
          maxLength: 20,
        }),
        (steps) => {
          let current = ticket();
          let time = now.getTime();
          for (const [to, hours] of steps) {
            time += hours * 3_600_000;
            const moment = new Date(time);
            const step = { ...full(to), deferUntil: new Date(time + 1) };
            if (listAllowedStatuses(current, staff).includes(to))
              current = transition(current, step, staff, moment);
            const isRunning =
              current.status === "open" || current.status === "in_progress";
            expect([current.status, current.sla.solution.leftMs === null]).toEqual([
              current.status,
              isRunning,
            ]);
          }
        },
      ),
    );
  });
});
