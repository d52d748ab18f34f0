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
  /**
   * The service time that the ticket has used beyond what its deadline shows, in milliseconds. For example, a ticket
   * that becomes urgent (4 hours) after 25 hours is due now, and has an excess of 21 hours. A larger target pays it off.
   */
  excessMs?: number;
  /** When the response or solution happened, whether in time or late. It is null until then. */
  metAt: Date | null;
  /** When the missed deadline was reported by an event. It ensures that the event is published only once. */
  breachedAt: Date | null;
  /** When the deadlines that this one has replaced were reported as missed. */
  earlierBreaches?: Date[];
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

export interface ServiceLevel {
  calendar: Calendar;
  targets: Targets;
}
/** What decides a ticket's deadlines. */
interface Terms extends ServiceLevel {
  priority: Priority;
}
type Timed = Terms & { sla: Sla };

const buildSla = (getClock: (name: ClockName) => SlaClock): Sla => ({
  first_response: getClock("first_response"),
  solution: getClock("solution"),
});

const getTargetMs = ({ targets, priority }: Terms, name: ClockName): number =>
  targets[priority][name] * HOUR_MS;

export const startSla = (
  priority: Priority,
  { calendar, targets }: ServiceLevel,
  now: Date,
): Sla =>
  buildSla((name) => ({
    dueAt: addBusinessTime(now, targets[priority][name] * HOUR_MS, calendar),
    leftMs: null,
    metAt: null,
    breachedAt: null,
  }));

export const isRunning = ({ leftMs, metAt, breachedAt }: SlaClock): boolean =>
  leftMs === null && !metAt && !breachedAt;

export const wasBreached = ({ breachedAt, earlierBreaches }: SlaClock): boolean =>
  Boolean(breachedAt ?? earlierBreaches);

/** Returns the clock with its breach stored among the earlier ones, so that its next deadline gets a timer. */
export const retireBreach = (clock: SlaClock): SlaClock =>
  clock.breachedAt
    ? {
        ...clock,
        breachedAt: null,
        earlierBreaches: [...(clock.earlierBreaches ?? []), clock.breachedAt],
      }
    : clock;

/** Returns the service time until the deadline, which is negative after it. */
const measureTimeLeft = (
  { leftMs, dueAt }: SlaClock,
  calendar: Calendar,
  now: Date,
): number =>
  leftMs ??
  (dueAt > now
    ? businessTimeBetween(now, dueAt, calendar)
    : -businessTimeBetween(dueAt, now, calendar));

interface ClockChange {
  /** Whether the clock runs afterwards. */
  runs: boolean;
  /** By how much the target grows. It is negative if the target shrinks. */
  extraMs?: number;
  newCalendar?: Calendar;
}

/**
 * Calculates a new deadline from the stored one, and keeps the hours that the ticket has used. A missed deadline that
 * stays missed does not move, so it is not reported twice, and its escalations go on. Any other running deadline needs a
 * new timer.
 */
function moveDeadline(
  clock: SlaClock,
  calendar: Calendar,
  now: Date,
  { runs, extraMs = 0, newCalendar = calendar }: ClockChange,
): SlaClock {
  const oldLeftMs = measureTimeLeft(clock, calendar, now);
  const unusedMs = oldLeftMs - (clock.excessMs ?? 0) + extraMs;
  // After a merge, the deadline may allow more than `unusedMs`. Only a smaller target takes that time away.
  const leftMs = Math.max(0, unusedMs, oldLeftMs + Math.min(0, extraMs));
  const excessMs = leftMs - unusedMs;
  if (!runs) return { ...clock, leftMs, excessMs };
  if (clock.leftMs === null && clock.dueAt <= now && leftMs === 0)
    return { ...clock, excessMs: measureTimeLeft(clock, newCalendar, now) - unusedMs };
  const dueAt = addBusinessTime(now, leftMs, newCalendar);
  return { ...retireBreach(clock), dueAt, leftMs: null, excessMs, metAt: null };
}

export const pauseClock = (clock: SlaClock, calendar: Calendar, now: Date): SlaClock =>
  clock.leftMs === null ? moveDeadline(clock, calendar, now, { runs: false }) : clock;

/** Returns a stopped clock restarted with its remaining time, also if its deadline was marked as met. */
export const resumeClock = (clock: SlaClock, calendar: Calendar, now: Date): SlaClock =>
  clock.leftMs === null ? clock : moveDeadline(clock, calendar, now, { runs: true });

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

/**
 * Returns a ticket's deadlines for a new priority, new targets or new service hours. For example, by default a change
 * from `normal` (30 hours) to `high` (10 hours) leaves 20 service hours less for the solution. A resolved ticket gets
 * its new time when it is reopened.
 */
export function recalculate(ticket: Timed, changes: Partial<Terms>, now: Date): Sla {
  const after = { ...ticket, ...changes };
  return buildSla((name) => {
    const clock = ticket.sla[name];
    const extraMs = getTargetMs(after, name) - getTargetMs(ticket, name);
    if (extraMs === 0 && !changes.calendar) return clock;
    const runs = clock.leftMs === null && !clock.metAt;
    return moveDeadline(clock, ticket.calendar, now, {
      runs,
      extraMs,
      newCalendar: after.calendar,
    });
  });
}

/**
 * Returns a main ticket's deadlines after a merge: the earliest of its own and its duplicates' running ones. It counts
 * the most hours that any of them has used, so a lower priority later gives none of them more than it would have had.
 * @param priority the main ticket's priority after the merge
 */
export const mergeDeadlines = (
  main: Timed,
  duplicates: readonly Timed[],
  priority: Priority,
  now: Date,
): Sla =>
  buildSla((name) => {
    const own = main.sla[name];
    if (own.metAt) return own;
    const members = [main, ...duplicates.filter(({ sla }) => sla[name].leftMs === null)];
    const measure = (clock: SlaClock) => measureTimeLeft(clock, main.calendar, now);
    const usedMs = Math.max(
      ...members.map(
        (member) =>
          getTargetMs(member, name) -
          measure(member.sla[name]) +
          (member.sla[name].excessMs ?? 0),
      ),
    );
    const clocks = members.map(({ sla }) => sla[name]);
    const { dueAt, breachedAt } = clocks.reduce((a, b) => (b.dueAt < a.dueAt ? b : a));
    const clock =
      own.leftMs !== null
        ? { ...own, leftMs: Math.max(0, Math.min(...clocks.map(measure))) }
        : { ...(dueAt < own.dueAt ? retireBreach(own) : own), dueAt, breachedAt };
    const unusedMs = getTargetMs({ ...main, priority }, name) - usedMs;
    return { ...clock, excessMs: measure(clock) - unusedMs };
  });
