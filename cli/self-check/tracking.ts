/** Decides from one round of checks after another what the administrators are told. Pure; times are in milliseconds. */
import { DAY_MS, HOUR_MS, MINUTE_MS } from "#backbone/basics";
import type { Fault, FaultCode } from "../../services/ops/self-check.ts";

/** These often end by themselves, as when a process is restarted. */
const GRACE_MS: Partial<Record<FaultCode, number>> = {
  not_ready: 1.5 * MINUTE_MS,
  check_failed: 30 * MINUTE_MS,
  paused: HOUR_MS,
};
/** A fault has ended once it has stayed away this long. One that has returned must stay away for a day. */
const QUIET_MS = 10 * MINUTE_MS;
/** Meanwhile, a further return is told only if it lasts this long. */
const RELAPSE_MS = 15 * MINUTE_MS;
/** The short spells of a fault add up, unless it stays away this long. */
const SPELLS_MS = HOUR_MS;

/** By check. A check that is missing could not tell, so its faults stay as they were. */
export type Results = Readonly<Record<string, readonly Fault[]>>;

export interface Tracked {
  check: string;
  /** As it was last seen. */
  fault: Fault;
  since: number;
  absentSince?: number;
  /** What the administrators have last been told. */
  told?: "begun" | "ended";
  hasReturned?: true;
  /** When it came back, if it had been quiet but its end was not told. */
  relapsedAt?: number | undefined;
}

export interface News {
  begun: Tracked[];
  ended: Tracked[];
}

const isSame = (a: Fault, b: Fault): boolean =>
  a.code === b.code && a.subject === b.subject;

export function track(
  before: readonly Tracked[],
  results: Results,
  now: number,
): Tracked[] {
  const known = before.flatMap((one) => {
    const faults = results[one.check];
    if (!faults) return one;
    const fault = faults.find((other) => isSame(other, one.fault));
    return fault ? markPresent(one, fault, now) : markAbsent(one, now);
  });
  const added = Object.entries(results).flatMap(([check, faults]) =>
    faults
      .filter(
        (fault) => !before.some((one) => one.check === check && isSame(one.fault, fault)),
      )
      .map((fault) => ({ check, fault, since: now })),
  );
  return [...known, ...added];
}

function markPresent(
  { absentSince, ...one }: Tracked,
  fault: Fault,
  now: number,
): Tracked {
  const absentMs = now - (absentSince ?? now);
  if (one.told === "ended")
    return { check: one.check, fault, since: now, hasReturned: true };
  // The time of its absence does not count towards its grace period.
  if (!one.told) return { ...one, fault, since: one.since + absentMs };
  return { ...one, fault, ...(absentMs >= QUIET_MS && { relapsedAt: now }) };
}

/** One that has ended is remembered for a day, to know it if it returns. */
function markAbsent({ absentSince, ...one }: Tracked, now: number): Tracked[] {
  const absentMs = now - (absentSince ?? now);
  const isForgotten = one.told !== "begun" && absentMs > (one.told ? DAY_MS : SPELLS_MS);
  return isForgotten ? [] : [{ ...one, absentSince: absentSince ?? now }];
}

export const listPresent = (tracked: readonly Tracked[], now: number): Tracked[] =>
  tracked.filter(
    ({ fault, since, absentSince }) =>
      absentSince === undefined && now - since >= (GRACE_MS[fault.code] ?? 0),
  );

export const findNews = (tracked: readonly Tracked[], now: number): News => ({
  // Only the portal can tell that mail does not work.
  begun: listPresent(tracked, now).filter(
    ({ told, fault, relapsedAt = now }) =>
      (!told || now - relapsedAt >= RELAPSE_MS) && fault.code !== "mail_failed",
  ),
  ended: tracked.filter(
    ({ told, absentSince = now, hasReturned }) =>
      told === "begun" && now - absentSince >= (hasReturned ? DAY_MS : QUIET_MS),
  ),
});

export const markTold = (
  tracked: readonly Tracked[],
  { begun, ended }: News,
): Tracked[] =>
  tracked.map((one) => {
    if (begun.includes(one)) return { ...one, told: "begun", relapsedAt: undefined };
    return ended.includes(one) ? { ...one, told: "ended" } : one;
  });
