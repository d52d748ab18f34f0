/**
 * Named points at which the fault tests kill this process, between two steps whose order matters.
 * `CRASH_AT=relay.after-confirm` enables one, `CRASH_AT=relay.after-confirm:3` at the third pass. Disabled, a point
 * costs one comparison. Production refuses the setting.
 */
export const CRASH_POINTS = [
  /** The row was read, but not sent. */
  "relay.before-publish",
  /** The broker has confirmed, but the row is not marked. */
  "relay.after-confirm",
  /** A batch of marks is complete, but not written. */
  "relay.before-mark",
  /** The marks are written, but the token is not saved. */
  "relay.after-mark",
  /** The action has written everything, but its transaction is open. */
  "service.in-transaction",
  /** Committed, but the caller has no response. */
  "service.after-commit",
  /** The handler has run, but its transaction is open. */
  "consumer.mid-handler",
  /** Committed, but not acked. */
  "consumer.before-ack",
  /** The retry copy is confirmed, but the original is not acked. */
  "consumer.after-retry-confirm",
  /** The dead letter is confirmed, but the original is not acked. */
  "consumer.after-dead-letter-confirm",
  /** Archived, but the copy in the dead-letter queue is not acked. */
  "archiver.before-ack",
] as const;
export type CrashPoint = (typeof CRASH_POINTS)[number];

let armed: { point: string; passages: number } | undefined;

/** @param spec `point` or `point:pass`; empty disables it */
export function armCrashPoint(spec: string): void {
  const [point = "", passage = "1"] = spec.split(":");
  armed = point === "" ? undefined : { point, passages: Number(passage) };
}

export const isCrashSpec = (spec: string): boolean => {
  const [point, passage = "1", ...rest] = spec.split(":");
  return (
    rest.length === 0 &&
    CRASH_POINTS.some((known) => known === point) &&
    /^[1-9]\d{0,5}$/.test(passage)
  );
};

export function crashPoint(point: CrashPoint): void {
  if (armed?.point !== point || --armed.passages > 0) return;
  process.kill(process.pid, "SIGKILL");
}
