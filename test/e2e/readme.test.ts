import { expect, it } from "@jest/globals";
import { startTill } from "../../proof/world/paying.ts";
import { ADMIN, createProductWorld } from "../../proof/world/product.ts";
import { setUp } from "../support/fixtures/set-up.ts";
import { expectTour, runTour } from "../support/fixtures/tour.ts";

const till = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startTill(world);
  defer(() => till.close());
  return till;
});

const env = { API: `${till.rest.url}/api/v1`, ADMIN_PASSWORD: ADMIN.password };

it("the tour of docs/developers/tour.md does what it says", () => expectTour(env));

it("the tour of README.md does what it says", async () => {
  const [, effects] = await runTour("README.md", env);
  for (const found of ["Blocked drain", '"type":"ticket"', '"task":"triage"'])
    expect(effects).toContain(found);
});
