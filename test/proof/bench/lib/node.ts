import type { World } from "#harness/cluster";
import { startNode } from "#harness/node-process";
import { MALLOC_ENV, NODE_FLAGS } from "../../../../cli/supervisor/nodes.ts";
import { registerCleanup } from "./cleanups.ts";

/**
 * The settings of a measured node. Rate limits stay on, so that counting requests costs what it does in production, but
 * they are too high to be reached. The request timeout is the default, instead of the tests' longer one.
 */
export const MEASURED_SETTINGS = {
  RATE_LIMIT_PER_MINUTE: "10000000",
  RATE_LIMIT_AUTH_PER_MINUTE: "100000",
  REQUEST_TIMEOUT_MS: "10000",
  LOG_LEVEL: "warn",
};

/**
 * Starts a node with the default settings, as `npm start` does. The node is a separate process, so that it doesn't
 * share an event loop with the load generator. It is stopped even if the benchmark is interrupted.
 */
export async function startMeasuredNode(
  world: World,
  settings: Record<string, string> = {},
) {
  const node = await startNode(
    world,
    { ...MALLOC_ENV, ...MEASURED_SETTINGS, ...settings },
    { flags: NODE_FLAGS },
  );
  return { ...node, pid: Number(node.child.pid), stop: registerCleanup(node.stop) };
}
