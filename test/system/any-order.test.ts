/**
 * Tests with many generated scenarios that billing's results don't depend on the order of entry. Set `SEED` to generate
 * other scenarios.
 */
import { it } from "@jest/globals";
import * as fc from "fast-check";
import { playInAnyOrder, story } from "../support/services/any-order.ts";
import { setUpBilling } from "../support/services/billing.ts";
import { setUpBillingWithResidency } from "../support/services/fee-houses.ts";
import { feeStory, playFees } from "../support/services/fee-model.ts";
import { bankStory, playReconciliation } from "../support/services/reconciliation.ts";

const billing = await setUpBilling();
const world = await setUpBillingWithResidency();
const seed = Number(process.env.SEED ?? 2);

it.each(await fc.sample(story, { seed, numRuns: 25 }))(
  `the same billing events give the same balances in any order (scenario %# of seed ${seed})`,
  (scenario) => playInAnyOrder(billing, scenario),
);

it.each(await fc.sample(feeStory, { seed, numRuns: 25 }))(
  "fees equal an independent calculation, in whatever order dated changes are entered: %j",
  (scenario) => playFees(world, scenario),
);

it.each(
  (await fc.sample(bankStory, { seed, numRuns: 30 })).map((payments) => [payments]),
)(
  "the ledger's bank account equals the bank's, apart from the outstanding records: %j",
  (payments) => playReconciliation(billing, payments),
);
