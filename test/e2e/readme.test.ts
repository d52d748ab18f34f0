import { it } from "@jest/globals";
import { startTill } from "../../proof/world/paying.ts";
import { ADMIN, createProductWorld } from "../../proof/world/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { expectTour } from "../support/fixtures/tour.ts";

const till = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startTill(world);
  defer(() => till.close());
  return till;
});

const env = { API: `${till.rest.url}/api/v1`, ADMIN_PASSWORD: ADMIN.password };

it("the tour of docs/developers/tour.md does what it says", () => expectTour(env));
