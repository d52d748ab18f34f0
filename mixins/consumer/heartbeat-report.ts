/** What a consumer says about the messages that it holds. It is worked out at the heartbeat, not for each message. */
import type { ConsumerReport } from "../util/process/activity.ts";
import { HANDLER_TIMEOUT_MS } from "./handler-timeout.ts";
import type { Plan } from "./next-batch.ts";
import type { Work } from "./work-item.ts";

/** When a heartbeat first saw each running transaction, in monotonic milliseconds. */
const firstSeen = new WeakMap<Plan<Work>, number>();

export function buildHeartbeatReport(
  buffer: readonly Work[],
  running: readonly Plan<Work>[],
  now: number,
): Pick<ConsumerReport, "held" | "holdsForMs" | "isWithinLimits"> {
  for (const plan of running) if (!firstSeen.has(plan)) firstSeen.set(plan, now);
  const isInTime = (plan: Plan<Work>): boolean =>
    now - (firstSeen.get(plan) ?? now) < HANDLER_TIMEOUT_MS;
  const waitsOnPurpose = ({ dueAt = 0, since, handler }: Work): boolean =>
    Math.max(dueAt, since + (handler?.lingerMs ?? 0)) > now;
  const held = [...buffer, ...running.flatMap(({ chunk }) => chunk)];
  // A redelivered message may be of any age.
  const ages = held.map(({ delivery, since }) =>
    delivery.message.fields.redelivered ? Number.MAX_SAFE_INTEGER : now - since,
  );
  return {
    held: held.length,
    holdsForMs: Math.max(0, ...ages),
    isWithinLimits: running.some(isInTime) || buffer.some(waitsOnPurpose),
  };
}
