/**
 * Tests with many random programs that the library's optimisations give the same result as its plain mode. A failure
 * names its seed.
 */
import { it } from "@jest/globals";
import { setUp } from "../support/fixtures/set-up.ts";
import { openComparison } from "../support/programs/compare.ts";

const { search } = await setUp(openComparison);

it("random programs have the plain result", () => search(250, Date.now()));
