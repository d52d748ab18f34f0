/**
 * Tests with many random programs that the library's optimisations give the same result as its plain mode. A failure
 * names its seed.
 * @jest-sandbox because a loaded Mongoose would keep the brokers of later test files from starting
 */
import { it } from "@jest/globals";
import { setUp } from "../support/fixtures/set-up.ts";
import { openComparison } from "../support/programs/compare.ts";

const { search } = await setUp(openComparison);

it("250 random programs give the same result with and without transaction optimisations", () =>
  search(250, Date.now()));
