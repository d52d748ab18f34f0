/** A real running product in a vhost and databases of its own. */
import { NotSettledError, settled } from "#backbone/testing";
import { createWorld } from "../world/cluster.ts";
import { startProduct } from "../world/product.ts";

/** For the effects of the longest list. */
const IDLE_WITHIN_MS = 180_000;

export async function openProduct() {
  const world = await createWorld();
  const { broker, rest } = await startProduct(world);
  const tries = world.client.db(`${world.env.DB_PREFIX}_iam`).collection("tries");
  const untilIdle = (): Promise<void> =>
    settled([broker], { deadlineMs: IDLE_WITHIN_MS }).catch((error: unknown) => {
      if (!(error instanceof NotSettledError)) throw error;
    });
  return {
    world,
    broker,
    url: rest.url,
    forgetTries: () => tries.deleteMany({}),
    untilIdle,
  };
}
