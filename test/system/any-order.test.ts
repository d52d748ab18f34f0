/** New stories in each run. `SEED` repeats one of its runs. */
import { it } from "@jest/globals";
import fc from "fast-check";
import { playInAnyOrder, story } from "../support/services/any-order.ts";
import { setUpBilling } from "../support/services/billing.ts";

const billing = await setUpBilling();
const seed = Number(process.env.SEED ?? Date.now() % 1_000_000);

it.each(fc.sample(story, { seed, numRuns: 25 }))(
  `the same facts give the same balances in any order, story %# of seed ${seed}`,
  (told) => playInAnyOrder(billing, told),
);
