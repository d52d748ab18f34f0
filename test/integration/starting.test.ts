/**
 * Tests that a node's start survives transient MongoDB errors, which occur when nodes start together or during an
 * election.
 */
import { expect, it } from "@jest/globals";
import { withFailCommand } from "#harness/fail-point";
import { createProductWorld, startProduct } from "#harness/product";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const LOCK_TIMEOUT = 24;
const defer = deferPerTest();

it.each([
  ["iam.users", "createIndexes"],
  ["iam.users", "find"],
  ["billing.migrations", "find"],
  ["gateway.rate_limits", "createIndexes"],
  ["relay.unfinished_restore", "find"],
])(
  "a node starts despite a lock timeout on %s in the command %s",
  async (collection, command) => {
    const world = await createProductWorld();
    defer(() => world.dispose());
    const refusal = {
      failCommands: [command],
      namespace: `${world.env.DB_PREFIX}_${collection}`,
      appName: `${world.env.DB_PREFIX}-0`,
      errorCode: LOCK_TIMEOUT,
    };
    const { rest } = await withFailCommand(world.client, { times: 1 }, refusal, () =>
      startProduct(world),
    );
    expect((await rest.as(await rest.admin()).get("/users/me")).status).toBe(200);
  },
);
