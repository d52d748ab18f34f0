/**
 * Creates a benchmark's test environment (a `World`), which has its own RabbitMQ vhost and its own database prefix. The
 * environment is removed even after a failure or an interruption.
 */

import { createWorld, type World } from "#harness/cluster";
import type { Env } from "#shared/settings/env";
import { registerCleanup } from "./cleanups.ts";

/**
 * Rate limits that no benchmark reaches. They are not turned off, so that counting requests costs what it does in
 * production.
 */
const HIGH_RATE_LIMITS = {
  RATE_LIMIT_PER_MINUTE: 10_000_000,
  RATE_LIMIT_AUTH_PER_MINUTE: 10_000_000,
};

export async function openWorld(overrides: Partial<Env> = {}): Promise<World> {
  const world = await createWorld({
    RELAY_LEASE_MS: 1_000,
    ...HIGH_RATE_LIMITS,
    ...overrides,
  });
  return { ...world, dispose: registerCleanup(world.dispose) };
}
