/** Rights follow from present facts, and debts from the firm's records. test/system/careers.test.ts plays longer. */
import { expect, it } from "@jest/globals";
import { openCareers, playCareers } from "../support/careers/play.ts";
import { STEPS } from "../support/careers/steps.ts";
import { setUp } from "../support/fixtures/set-up.ts";

const product = await setUp(openCareers);

it("everybody can read and do what the model says, after each step of random careers", async () => {
  const taken = await playCareers(product, 1, 30);
  expect(new Set(taken)).toEqual(new Set(Object.keys(STEPS)));
});
