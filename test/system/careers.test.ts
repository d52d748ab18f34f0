/**
 * Tests rights and debts against a model, with more random sequences of changes than test/e2e/platform/random-life-events.test.ts. Set
 * `CAREER_SEEDS=7,8` to use other seeds.
 */
import { expect, it } from "@jest/globals";
import { openCareers, playCareers } from "../support/careers/play.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const STEPS = 50;
const seeds = (process.env.CAREER_SEEDS ?? "2,3,4,5,6,7").split(",").map(Number);
const product = await setUp(openCareers);

it.each(seeds)(
  "users have exactly the expected rights and debts throughout a random sequence of changes (seed %i)",
  async (seed) => {
    expect(await playCareers(product, seed, STEPS)).toHaveLength(STEPS);
  },
);
