/** The long search for a program whose result differs from that of the plain mode. A failure names its seed. */
import { it } from "@jest/globals";
import { setUp } from "../support/fixtures/set-up.ts";
import { openComparison } from "../support/programs/compare.ts";

const { search } = await setUp(openComparison);

it("random programs have the plain result", () => search(250, Date.now()));
