/**
 * Tests that billing's balances don't depend on the order of events, with a few seeded scenarios.
 * test/system/any-order.test.ts runs more.
 */
import { it } from "@jest/globals";
import * as fc from "fast-check";
import { playInAnyOrder, story } from "../../support/services/any-order.ts";
import { setUpBilling } from "../../support/services/billing.ts";
import { bankStory, playReconciliation } from "../../support/services/reconciliation.ts";

const billing = await setUpBilling();

it.each(await fc.sample(story, { seed: 1, numRuns: 3 }))(
  "the same billing events give the same balances in any order, scenario %#",
  (scenario) => playInAnyOrder(billing, scenario),
);

it.each(
  (await fc.sample(bankStory, { seed: 1, numRuns: 4 })).map((payments) => [payments]),
)(
  "the ledger's bank account equals the bank's, apart from the outstanding records: %j",
  (payments) => playReconciliation(billing, payments),
);
