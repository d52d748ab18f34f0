/**
 * Service-level clocks for the first response and the solution. They run during service hours, and stop while the
 * ticket is deferred.
 */

import { HOUR_MS } from "#backbone/basics";
import { addOpenTime, type Calendar, openTimeBetween } from "#shared/business-time";

export type Priority = "low" | "normal" | "high" | "urgent";
export const CLOCKS = ["first_response", "solution"] as const;
export type ClockName = (typeof CLOCKS)[number];

export interface SlaClock {
  dueAt: Date;
  /** Remaining service time in milliseconds while the clock is stopped. null: it is running. */
  leftMs: number | null;
  /** When the target was met, in time or late. */
  metAt: Date | null;
  /** Set when the event was published, so that this happens once. */
  breachedAt: Date | null;
}
export type Sla = Record<ClockName, SlaClock>;

/** Service hours. A day with the default business hours has ten. */
export type Targets = Readonly<Record<Priority, Readonly<Record<ClockName, number>>>>;
/** Default targets. */
export const TARGET_H: Targets = {
  urgent: { first_response: 1, solution: 4 },
  high: { first_response: 4, solution: 10 },
  normal: { first_response: 10, solution: 30 },
  low: { first_response: 20, solution: 50 },
};

export function startSla(
  priority: Priority,
  calendar: Calendar,
  now: Date,
  targets = TARGET_H,
): Sla {
  const clock = (name: ClockName): SlaClock => ({
    dueAt: addOpenTime(now, targets[priority][name] * HOUR_MS, calendar),
    leftMs: null,
    metAt: null,
    breachedAt: null,
  });
  return { first_response: clock("first_response"), solution: clock("solution") };
}

/** Stops the clock because the target is met, and keeps the remaining time in case the ticket is reopened. */
export const meet = (clock: SlaClock, calendar: Calendar, now: Date): SlaClock =>
  clock.metAt ? clock : { ...pause(clock, calendar, now), metAt: now };

export const pause = (clock: SlaClock, calendar: Calendar, now: Date): SlaClock =>
  clock.leftMs !== null
    ? clock
    : { ...clock, leftMs: openTimeBetween(now, clock.dueAt, calendar) };

/** Restarts the clock with its remaining time. A met target stays met, unless `again`. */
export function resume(
  clock: SlaClock,
  calendar: Calendar,
  now: Date,
  again = false,
): SlaClock {
  if (clock.leftMs === null || (clock.metAt && !again)) return clock;
  return {
    ...clock,
    dueAt: addOpenTime(now, clock.leftMs, calendar),
    leftMs: null,
    metAt: null,
  };
}

/** Adds or removes the difference between the targets of two priorities. */
export function reprioritise(
  sla: Sla,
  from: Priority,
  to: Priority,
  calendar: Calendar,
  now: Date,
  targets = TARGET_H,
): Sla {
  const shifted = (name: ClockName): SlaClock => {
    const clock = sla[name];
    if (clock.metAt) return clock;
    const late = openTimeBetween(clock.dueAt, now, calendar);
    const left = clock.leftMs ?? openTimeBetween(now, clock.dueAt, calendar) - late;
    const next = Math.max(0, left + (targets[to][name] - targets[from][name]) * HOUR_MS);
    return clock.leftMs === null
      ? { ...clock, dueAt: addOpenTime(now, next, calendar) }
      : { ...clock, leftMs: next };
  };
  return { first_response: shifted("first_response"), solution: shifted("solution") };
}

export const isRunning = ({ leftMs, metAt, breachedAt }: SlaClock): boolean =>
  leftMs === null && !metAt && !breachedAt;

export interface Service {
  calendar: Calendar;
  targets: Targets;
}

/**
 * Applies changed hours or targets. The service time that has passed still counts, and the rest follows the new hours.
 * Met and missed targets do not change.
 */
export function recalculate(
  sla: Sla,
  priority: Priority,
  before: Service,
  after: Service,
  now: Date,
): Sla {
  const moved = (name: ClockName): SlaClock => {
    const clock = sla[name];
    const isOver =
      clock.metAt !== null ||
      clock.breachedAt !== null ||
      (clock.leftMs === null && clock.dueAt <= now);
    if (isOver) return clock;
    const more =
      (after.targets[priority][name] - before.targets[priority][name]) * HOUR_MS;
    const left = Math.max(
      0,
      (clock.leftMs ?? openTimeBetween(now, clock.dueAt, before.calendar)) + more,
    );
    if (clock.leftMs !== null) return { ...clock, leftMs: left };
    return { ...clock, dueAt: addOpenTime(now, left, after.calendar) };
  };
  return { first_response: moved("first_response"), solution: moved("solution") };
}
