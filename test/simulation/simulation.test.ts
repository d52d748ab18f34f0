/** Runs a short simulation of event delivery under random faults. `npm run simulate` runs the full size. */
import { describe, expect, it } from "@jest/globals";
import { mutants } from "../proof/simulation/parts.ts";
import { simulate } from "../proof/simulation/simulate.ts";

const SEED = 6;
/** A seed that exposes the mutants (deliberately injected bugs) within few runs. */
const MUTANT_SEED = 6;
const TIMEOUT_MS = 240_000;

describe("event delivery simulation", () => {
  it(
    "all invariants hold in 300 random interleavings of faults",
    async () => {
      const report = await simulate({ runs: 300, seed: SEED });
      expect(report.failure).toBeUndefined();
      expect(report.runs).toBe(300);
      // Each of these faults must have occurred at least once.
      const faults = [
        "kill one",
        "stop two",
        "kill consumer",
        "lose",
        "history lost",
        "foreign document",
        "clock jumps",
        "bindings gone",
        "broker nacks late",
        "confirm timeout",
        "foreign queue full",
        "replay",
        "contested",
        "held message is due",
        "relay without broker",
      ];
      expect(faults.filter((name) => !report.actionCounts[name])).toEqual([]);
    },
    TIMEOUT_MS,
  );

  it.each(Object.keys(mutants))(
    'detects the injected bug "%s"',
    async (name) => {
      const report = await simulate({
        runs: 400,
        seed: MUTANT_SEED,
        parts: mutants[name] ?? {},
        shrink: false,
      });
      expect(report.failure?.fault).toMatch(/^I\d+: /);
    },
    TIMEOUT_MS,
  );

  it("produces the same report for the same seed", async () => {
    const runSimulation = () =>
      simulate({
        runs: 200,
        seed: 5,
        parts: mutants["no mandatory"] ?? {},
        shrink: false,
      });
    expect(await runSimulation()).toEqual(await runSimulation());
  });
});
