/** Each benchmark gets its own vhost and database prefix, which are removed even after a failure or interruption. */
import type { Env } from "#shared/settings/env";
import { createWorld, type World } from "../../world/cluster.ts";
import { child } from "./children.ts";

/** Rate limits stay on, so that counting costs what it does in production. */
const NEVER_REACHED = {
  RATE_LIMIT_PER_MINUTE: 10_000_000,
  RATE_LIMIT_AUTH_PER_MINUTE: 10_000_000,
};

export async function openWorld(overrides: Partial<Env> = {}): Promise<World> {
  const world = await createWorld({
    RELAY_LEASE_MS: 1_000,
    ...NEVER_REACHED,
    ...overrides,
  });
  return { ...world, dispose: child(world.dispose) };
}
