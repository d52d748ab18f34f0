import type { Call } from "#backbone";
import { implement } from "#shared/domain/implement";
import { OVERVIEW_PARTS, type OverviewPart } from "../contract-cluster.ts";

const PART_LOADERS: Record<OverviewPart, (call: Call) => Promise<unknown>> = {
  metrics: (call) => call("ops.metrics", {}),
  flow: (call) => call("ops.flow", {}),
  queues: (call) => call("ops.queues", {}),
  relays: (call) => call("ops.relays", {}),
  deadLetters: (call) => call("ops.groupDeadLetters", { status: "open" }),
  sagas: (call) => call("analytics.listStuckSagas", { limit: 100 }),
  billing: (call) => call("billing.billingState", {}),
};

/**
 * Returns the current values of the requested parts of the console's overview. The gateway calls this action
 * repeatedly, for each part separately, and streams the values to the browser.
 */
export const overview = implement(
  "ops.overview",
  async ({ params: { parts = OVERVIEW_PARTS }, call }) => ({
    items: await Promise.all(
      parts.map(async (part) => ({ part, value: await PART_LOADERS[part](call) })),
    ),
  }),
);
