/** Starts the real product for the fuzzers, with a dedicated RabbitMQ vhost and dedicated databases. */
import { NotSettledError, settled } from "#backbone/testing";
import { createWorld } from "#harness/cluster";
import { startProduct } from "#harness/product";

/** How long to wait until the product is idle. It must cover the background work after the largest import. */
const IDLE_TIMEOUT_MS = 180_000;

export async function openProduct() {
  const world = await createWorld();
  const { broker, rest } = await startProduct(world);
  const loginAttempts = world.client.db(`${world.env.DB_PREFIX}_iam`).collection("tries");
  const untilIdle = (): Promise<void> =>
    settled([broker], { deadlineMs: IDLE_TIMEOUT_MS }).catch((error: unknown) => {
      if (!(error instanceof NotSettledError)) throw error;
    });
  return {
    world,
    broker,
    url: rest.url,
    resetLoginLimits: () => loginAttempts.deleteMany({}),
    untilIdle,
  };
}
