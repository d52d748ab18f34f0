/**
 * Describes a consumer's unacknowledged messages for the node's periodic status report, the heartbeat. It is computed
 * once per heartbeat, so it costs nothing per message.
 */
import type { ConsumerReport } from "../base/util/process/activity.ts";
import type { BatchPlan } from "./batching/next-batch.ts";
import { HANDLER_TIMEOUT_MS } from "./handler-timeout.ts";
import type { WorkItem } from "./work-item.ts";

/**
 * For each running transaction, the `performance.now()` time at which the node's periodic status report first saw it.
 * This approximates the transaction's start.
 */
const firstSeenAt = new WeakMap<BatchPlan<WorkItem>, number>();

export function buildHeartbeatReport(
  buffer: readonly WorkItem[],
  running: readonly BatchPlan<WorkItem>[],
  now: number,
): Pick<ConsumerReport, "held" | "holdsForMs" | "isWithinLimits"> {
  for (const plan of running) if (!firstSeenAt.has(plan)) firstSeenAt.set(plan, now);
  const isWithinTimeout = (plan: BatchPlan<WorkItem>): boolean =>
    now - (firstSeenAt.get(plan) ?? now) < HANDLER_TIMEOUT_MS;
  const isDelayedOnPurpose = ({ dueAt = 0, receivedAt, handler }: WorkItem): boolean =>
    Math.max(dueAt, receivedAt + (handler?.lingerMs ?? 0)) > now;
  const unacknowledgedItems = [...buffer, ...running.flatMap(({ items }) => items)];
  // A redelivered message counts as infinitely old, because the time of its first delivery is unknown.
  const ages = unacknowledgedItems.map(({ delivery, receivedAt }) =>
    delivery.message.fields.redelivered ? Number.MAX_SAFE_INTEGER : now - receivedAt,
  );
  return {
    held: unacknowledgedItems.length,
    holdsForMs: Math.max(0, ...ages),
    isWithinLimits: running.some(isWithinTimeout) || buffer.some(isDelayedOnPurpose),
  };
}
