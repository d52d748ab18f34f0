import type { QueueDepth } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";

/**
 * Returns the depth of every queue. The internal action `ops.queueDepths` asks RabbitMQ directly, so this also works
 * for services that are down.
 */
export const queues = implement("ops.queues", async ({ call }) => ({
  items: await callInternal<QueueDepth[]>(call, "ops.queueDepths", {}),
}));
