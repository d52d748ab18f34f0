/**
 * Tests house fees against a model, with three generated scenarios that together contain every kind of change.
 * test/system/any-order.test.ts runs more scenarios.
 */
import { it } from "@jest/globals";
import * as fc from "fast-check";
import { setUpBillingWithResidency } from "../../support/services/fee-houses.ts";
import { feeStory, playFees } from "../../support/services/fee-model.ts";

const world = await setUpBillingWithResidency();

it.each(await fc.sample(feeStory, { seed: 1046, numRuns: 3 }))(
  "fees match an independent calculation, in whatever order the dated changes are entered: %j",
  (story) => playFees(world, story),
);
