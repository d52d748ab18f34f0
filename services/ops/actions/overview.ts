import type { Call } from "#backbone";
import { implement } from "#shared/domain/implement";
import { OVERVIEW_PARTS, type OverviewPart } from "../contract-cluster.ts";

const READ: Record<OverviewPart, (call: Call) => Promise<unknown>> = {
  metrics: (call) => call("ops.metrics", {}),
  flow: (call) => call("ops.flow", {}),
  queues: (call) => call("ops.queues", {}),
  relays: (call) => call("ops.relays", {}),
  deadLetters: (call) => call("ops.groupDeadLetters", { status: "open" }),
  sagas: (call) => call("analytics.listStuckSagas", { limit: 100 }),
  billing: (call) => call("billing.billingState", {}),
};

/** One sample. The gateway asks for each part separately, and makes the stream of them. */
export const overview = implement(
  "ops.overview",
  async ({ params: { parts = OVERVIEW_PARTS }, call }) => ({
    items: await Promise.all(
      parts.map(async (part) => ({ part, value: await READ[part](call) })),
    ),
  }),
);
