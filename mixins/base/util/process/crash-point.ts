/**
 * Named points in the code at which the fault tests can kill this process. Each lies between two steps whose order
 * matters. `CRASH_AT=relay.after-confirm` kills the process when it first reaches that point, and
 * `CRASH_AT=relay.after-confirm:3` the third time. A disabled point costs only one comparison, and the setting is
 * rejected in production.
 */
export const CRASH_POINTS = [
  /** The relay has read an outbox row, but has not sent it to RabbitMQ. */
  "relay.before-publish",
  /** RabbitMQ has confirmed an event, but the relay has not marked its outbox row as published. */
  "relay.after-confirm",
  /** The relay has collected a batch of rows to mark as published, but has not written that to MongoDB. */
  "relay.before-mark",
  /** The relay has marked the rows as published, but has not saved the change stream's resume token. */
  "relay.after-mark",
  /** An action has made all its writes, but has not committed its transaction. */
  "service.in-transaction",
  /** An action has committed its transaction, but has not responded to its caller. */
  "service.after-commit",
  /** An event handler has run, but its transaction is not committed. */
  "consumer.mid-handler",
  /** A handler's transaction is committed, but the message is not acknowledged. */
  "consumer.before-ack",
  /** RabbitMQ has confirmed the message's copy in the retry queue, but the original is not acknowledged. */
  "consumer.after-retry-confirm",
  /** RabbitMQ has confirmed the message's copy in the dead-letter queue, but the original is not acknowledged. */
  "consumer.after-dead-letter-confirm",
  /** A dead letter is stored in MongoDB, but its message in the dead-letter queue is not acknowledged. */
  "archiver.before-ack",
] as const;
export type CrashPoint = (typeof CRASH_POINTS)[number];

let enabledCrashPoint: { point: string; remainingHits: number } | undefined;

/**
 * Enables one crash point, or disables crashing if `spec` is empty.
 * @param spec the point's name, optionally with the number of the hit that crashes, as in `relay.after-confirm:3`
 */
export function armCrashPoint(spec: string): void {
  const [point = "", hitCount = "1"] = spec.split(":");
  enabledCrashPoint =
    point === "" ? undefined : { point, remainingHits: Number(hitCount) };
}

export const isCrashSpec = (spec: string): boolean => {
  const [point, hitCount = "1", ...rest] = spec.split(":");
  return (
    rest.length === 0 &&
    CRASH_POINTS.some((name) => name === point) &&
    /^[1-9]\d{0,5}$/.test(hitCount)
  );
};

export function crashPoint(point: CrashPoint): void {
  if (enabledCrashPoint?.point !== point || --enabledCrashPoint.remainingHits > 0) return;
  process.kill(process.pid, "SIGKILL");
}
