/** Tests that the shell commands in the developer docs work against a running product. */
import { it } from "@jest/globals";
import { startProductWithPayments } from "#harness/paying";
import { ADMIN, createProductWorld } from "#harness/product";
import { aptInstall } from "../../../cli/system/apt.ts";
import { which } from "../../../cli/system/processes.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { expectShownOutput, expectTour } from "../../support/fixtures/tour.ts";

if (!which("jq")) await aptInstall("jq");

const till = await setUp(async (defer) => {
  const world = await createProductWorld();
  defer(() => world.dispose());
  const till = await startProductWithPayments(world);
  defer(() => till.close());
  return till;
});

const env = { API: `${till.rest.url}/api/v1`, ADMIN_PASSWORD: ADMIN.password };

it("the commands of docs/developers/tour.md work as the page describes", () =>
  expectTour(env));

it.each(["docs/developers/calling-the-api.md", "docs/developers/month-of-fees.md"])(
  "the commands of %s print what the page shows",
  (page) => expectShownOutput(page, env),
);
