import { NODE_FLAGS, NODE_MALLOC } from "../../../cli/supervisor/nodes.ts";
import type { World } from "../../world/cluster.ts";
import { startNode } from "../../world/node-process.ts";
import { child } from "./children.ts";

/** Rate limits are counted, as in production, but never reached. */
export const MEASURED_SETTINGS = {
  RATE_LIMIT_PER_MINUTE: "10000000",
  RATE_LIMIT_AUTH_PER_MINUTE: "100000",
  LOG_LEVEL: "warn",
};

/**
 * Starts a node as `npm start` does: with the default settings, and in its own process, so that the load does not share
 * its event loop. It is also stopped when the run is interrupted.
 */
export async function startMeasuredNode(
  world: World,
  settings: Record<string, string> = {},
) {
  const node = await startNode(
    world,
    { ...NODE_MALLOC, ...MEASURED_SETTINGS, ...settings },
    { flags: NODE_FLAGS },
  );
  return { ...node, pid: Number(node.child.pid), stop: child(node.stop) };
}
