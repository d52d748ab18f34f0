/**
 * Each ticket has two service-level (SLA) clocks, which count down to the deadlines for the first response and for the
 * solution. They run only during service hours, and stop while the ticket is deferred.
 */

import { HOUR_MS } from "#backbone/basics";
import {
  addBusinessTime,
  businessTimeBetween,
  type Calendar,
} from "#shared/business-time";

export type Priority = "low" | "normal" | "high" | "urgent";
export const CLOCKS = ["first_response", "solution"] as const;
export type ClockName = (typeof CLOCKS)[number];

export interface SlaClock {
  dueAt: Date;
  /** The service time that remains, in milliseconds, while the clock is stopped. It is null while the clock runs. */
  leftMs: number | null;
  /** When the response or solution happened, whether in time or late. It is null until then. */
  metAt: Date | null;
  /** When the missed deadline was reported by an event. It ensures that the event is published only once. */
  breachedAt: Date | null;
}
export type Sla = Record<ClockName, SlaClock>;

/**
 * The service hours allowed for each priority and clock. With the default business hours, a working day has ten service
 * hours.
 */
export type Targets = Readonly<Record<Priority, Readonly<Record<ClockName, number>>>>;
/** The targets for buildings that have not set their own, in service hours. */
export const DEFAULT_TARGET_HOURS: Targets = {
  urgent: { first_response: 1, solution: 4 },
  high: { first_response: 4, solution: 10 },
  normal: { first_response: 10, solution: 30 },
  low: { first_response: 20, solution: 50 },
};

export function startSla(
  priority: Priority,
  calendar: Calendar,
  now: Date,
  targets = DEFAULT_TARGET_HOURS,
): Sla {
  const startClock = (name: ClockName): SlaClock => ({
    dueAt: addBusinessTime(now, targets[priority][name] * HOUR_MS, calendar),
    leftMs: null,
    metAt: null,
    breachedAt: null,
  });
  return {
    first_response: startClock("first_response"),
    solution: startClock("solution"),
  };
}

/**
 * Returns the deadline's clock stopped and marked as met, because the response or solution has happened. The remaining
 * time is kept, in case the ticket is reopened.
 */
export const markTargetMet = (
  clock: SlaClock,
  calendar: Calendar,
  now: Date,
): SlaClock =>
  clock.metAt ? clock : { ...pauseClock(clock, calendar, now), metAt: now };

export const pauseClock = (clock: SlaClock, calendar: Calendar, now: Date): SlaClock =>
  clock.leftMs !== null
    ? clock
    : { ...clock, leftMs: businessTimeBetween(now, clock.dueAt, calendar) };

/**
 * Returns the stopped clock of a deadline restarted with its remaining time. A clock whose deadline is marked as met
 * stays stopped, unless `resumeIfMet` is true.
 */
export function resumeClock(
  clock: SlaClock,
  calendar: Calendar,
  now: Date,
  resumeIfMet = false,
): SlaClock {
  if (clock.leftMs === null || (clock.metAt && !resumeIfMet)) return clock;
  return {
    ...clock,
    dueAt: addBusinessTime(now, clock.leftMs, calendar),
    leftMs: null,
    metAt: null,
  };
}

/**
 * Moves the deadlines by the difference between the targets of the old and the new priority. For example, by default a
 * change from `normal` (30 hours) to `high` (10 hours) leaves 20 service hours less for the solution.
 */
export function reprioritise(
  sla: Sla,
  from: Priority,
  to: Priority,
  calendar: Calendar,
  now: Date,
  targets = DEFAULT_TARGET_HOURS,
): Sla {
  const shiftClock = (name: ClockName): SlaClock => {
    const clock = sla[name];
    if (clock.metAt) return clock;
    const overdueMs = businessTimeBetween(clock.dueAt, now, calendar);
    const remainingMs =
      clock.leftMs ?? businessTimeBetween(now, clock.dueAt, calendar) - overdueMs;
    const newRemainingMs = Math.max(
      0,
      remainingMs + (targets[to][name] - targets[from][name]) * HOUR_MS,
    );
    return clock.leftMs === null
      ? { ...clock, dueAt: addBusinessTime(now, newRemainingMs, calendar) }
      : { ...clock, leftMs: newRemainingMs };
  };
  return {
    first_response: shiftClock("first_response"),
    solution: shiftClock("solution"),
  };
}

export const isRunning = ({ leftMs, metAt, breachedAt }: SlaClock): boolean =>
  leftMs === null && !metAt && !breachedAt;

export interface ServiceLevel {
  calendar: Calendar;
  targets: Targets;
}

/**
 * Returns a ticket's deadlines recalculated for the building's new service hours or time targets. Service time that has
 * already passed still counts, and the remaining time is spread over the new service hours. Deadlines that are already
 * met or missed don't change.
 */
export function recalculate(
  sla: Sla,
  priority: Priority,
  before: ServiceLevel,
  after: ServiceLevel,
  now: Date,
): Sla {
  const recalculateClock = (name: ClockName): SlaClock => {
    const clock = sla[name];
    const isMetOrMissed =
      clock.metAt !== null ||
      clock.breachedAt !== null ||
      (clock.leftMs === null && clock.dueAt <= now);
    if (isMetOrMissed) return clock;
    const extraMs =
      (after.targets[priority][name] - before.targets[priority][name]) * HOUR_MS;
    const remainingMs = Math.max(
      0,
      (clock.leftMs ?? businessTimeBetween(now, clock.dueAt, before.calendar)) + extraMs,
    );
    if (clock.leftMs !== null) return { ...clock, leftMs: remainingMs };
    return { ...clock, dueAt: addBusinessTime(now, remainingMs, after.calendar) };
  };
  return {
    first_response: recalculateClock("first_response"),
    solution: recalculateClock("solution"),
  };
}
