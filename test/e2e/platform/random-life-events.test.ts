/**
 * Tests users' rights and debts against a reference model while random life events, such as moves and role changes, are
 * played. test/system/careers.test.ts plays longer sequences.
 */
import { expect, it } from "@jest/globals";
import { openCareers, playCareers } from "../../support/careers/play.ts";
import { STEPS } from "../../support/careers/steps.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const product = await setUp(openCareers);

it("after each of many random changes to residencies, roles and accounts, every user has exactly the expected access", async () => {
  const taken = await playCareers(product, 1, 30);
  expect(new Set(taken)).toEqual(new Set(Object.keys(STEPS)));
});
