import type { QueueDepth } from "#backbone/operations";
import { callInternal } from "#backbone/support";
import { implement } from "#shared/domain/implement";

/** The service itself asks the broker (`ops.queueDepths`), because the result does not depend on running consumers. */
export const queues = implement("ops.queues", async ({ call }) => ({
  items: await callInternal<QueueDepth[]>(call, "ops.queueDepths", {}),
}));
