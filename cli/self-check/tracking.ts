/**
 * Tracks faults across the runs of the self-check, and decides when the administrators get an e-mail about a fault's
 * beginning or end. All functions are pure, and all times are in milliseconds.
 */
import { DAY_MS, HOUR_MS, MINUTE_MS } from "#backbone/basics";
import type { Fault, FaultCode } from "../../services/ops/self-check.ts";

/**
 * How long a fault with one of these codes must last before it is reported. Such faults often end without help, for
 * example after a process has restarted.
 */
const GRACE_MS: Partial<Record<FaultCode, number>> = {
  not_ready: 1.5 * MINUTE_MS,
  check_failed: 30 * MINUTE_MS,
  paused: HOUR_MS,
};
/**
 * A fault is reported as ended after it has been absent for this long. If the fault has already ended and returned
 * once, it must be absent for a whole day instead.
 */
const ENDED_AFTER_MS = 10 * MINUTE_MS;
/**
 * A fault that was e-mailed as begun may disappear and return before its end is e-mailed. The administrators are
 * e-mailed about such a return (a relapse) only if it lasts this long.
 */
const MIN_RELAPSE_MS = 15 * MINUTE_MS;
/**
 * A fault that has not been e-mailed yet is forgotten after it has been absent for this long. Until then its durations
 * add up, so two outages of 50 s together exceed a grace period of 90 s and are e-mailed.
 */
const FORGET_UNREPORTED_MS = HOUR_MS;

/**
 * The faults that each check has found, by the check's name. A check that could not determine its result has no entry,
 * and its earlier faults stay unchanged.
 */
export type CheckResults = Readonly<Record<string, readonly Fault[]>>;

export interface TrackedFault {
  check: string;
  /** The fault as the check last returned it. */
  fault: Fault;
  since: number;
  absentSince?: number;
  /** What the administrators were last e-mailed about this fault: that it has begun, or that it has ended. */
  told?: "begun" | "ended";
  hasReturned?: true;
  /**
   * The time at which the fault returned after an absence of at least ten minutes. It is set only if the fault's
   * beginning has been e-mailed, but not yet its end.
   */
  relapsedAt?: number | undefined;
}

export interface FaultChanges {
  newFaults: TrackedFault[];
  endedFaults: TrackedFault[];
}

const isSameFault = (a: Fault, b: Fault): boolean =>
  a.code === b.code && a.subject === b.subject;

export function trackFaults(
  trackedFaults: readonly TrackedFault[],
  results: CheckResults,
  now: number,
): TrackedFault[] {
  const updatedEntries = trackedFaults.flatMap((entry) => {
    const faults = results[entry.check];
    if (!faults) return entry;
    const fault = faults.find((candidate) => isSameFault(candidate, entry.fault));
    return fault ? markPresent(entry, fault, now) : markAbsent(entry, now);
  });
  const newEntries = Object.entries(results).flatMap(([check, faults]) =>
    faults
      .filter(
        (fault) =>
          !trackedFaults.some(
            (entry) => entry.check === check && isSameFault(entry.fault, fault),
          ),
      )
      .map((fault) => ({ check, fault, since: now })),
  );
  return [...updatedEntries, ...newEntries];
}

function markPresent(
  { absentSince, ...entry }: TrackedFault,
  fault: Fault,
  now: number,
): TrackedFault {
  const absentMs = now - (absentSince ?? now);
  if (entry.told === "ended")
    return { check: entry.check, fault, since: now, hasReturned: true };
  // The fault has not been e-mailed yet (`told`). Its start time (`since`) moves forward by the time for which it was
  // absent, so that the absence does not count towards the grace period before the e-mail.
  if (!entry.told) return { ...entry, fault, since: entry.since + absentMs };
  return { ...entry, fault, ...(absentMs >= ENDED_AFTER_MS && { relapsedAt: now }) };
}

/**
 * Returns a list with a copy of the tracked fault, marked as absent, or an empty list if the fault can be forgotten.
 * `told` says what the administrators were last e-mailed. A fault that was e-mailed as ended is kept until it has been
 * absent for a day, so that its return is recognised.
 */
function markAbsent(
  { absentSince, ...entry }: TrackedFault,
  now: number,
): TrackedFault[] {
  const absentMs = now - (absentSince ?? now);
  const isForgotten =
    entry.told !== "begun" && absentMs > (entry.told ? DAY_MS : FORGET_UNREPORTED_MS);
  return isForgotten ? [] : [{ ...entry, absentSince: absentSince ?? now }];
}

export const listActiveFaults = (
  trackedFaults: readonly TrackedFault[],
  now: number,
): TrackedFault[] =>
  trackedFaults.filter(
    ({ fault, since: startedAt, absentSince }) =>
      absentSince === undefined && now - startedAt >= (GRACE_MS[fault.code] ?? 0),
  );

export const findUnreportedChanges = (
  trackedFaults: readonly TrackedFault[],
  now: number,
): FaultChanges => ({
  // `mail_failed` is left out, because it can't be reported by e-mail. Only the portal shows that fault.
  newFaults: listActiveFaults(trackedFaults, now).filter(
    ({ told: lastEmailed, fault, relapsedAt = now }) =>
      (!lastEmailed || now - relapsedAt >= MIN_RELAPSE_MS) &&
      fault.code !== "mail_failed",
  ),
  endedFaults: trackedFaults.filter(
    ({ told: lastEmailed, absentSince = now, hasReturned }) =>
      lastEmailed === "begun" &&
      now - absentSince >= (hasReturned ? DAY_MS : ENDED_AFTER_MS),
  ),
});

export const markReported = (
  trackedFaults: readonly TrackedFault[],
  { newFaults, endedFaults }: FaultChanges,
): TrackedFault[] =>
  trackedFaults.map((entry) => {
    if (newFaults.includes(entry))
      return { ...entry, told: "begun", relapsedAt: undefined };
    return endedFaults.includes(entry) ? { ...entry, told: "ended" } : entry;
  });
