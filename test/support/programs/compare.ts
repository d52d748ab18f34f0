/** Runs programs with the option `plain` and without it. Data, events, answers, dead letters and failed jobs must be the same. */
import { expect } from "@jest/globals";
import fc from "fast-check";
import { BatchBackoff } from "../../../mixins/consumer/batching/batch-backoff.ts";
import { checkExpected } from "./expected.ts";
import { rounds } from "./generate.ts";
import { openStage } from "./stage.ts";

/** All programs share one handler. After a call or an overlap, its consumer would make no batches in later rounds. */
function watchBackoff(defer) {
  const learners = new Set();
  const { ended } = BatchBackoff.prototype;
  BatchBackoff.prototype.ended = function (error) {
    learners.add(this);
    ended.call(this, error);
  };
  defer(() => {
    BatchBackoff.prototype.ended = ended;
  });
  return () => {
    for (const one of learners) Object.assign(one, new BatchBackoff());
  };
}

export async function openComparison(defer) {
  const resetBackoff = watchBackoff(defer);
  const [plain, usual] = await Promise.all([
    openStage(defer, true),
    openStage(defer, false),
  ]);
  async function compare({ programs, isRush }) {
    resetBackoff();
    const [expected, seen] = await Promise.all([plain(programs), usual(programs)]);
    checkExpected(programs, seen.result);
    expect(seen.result).toEqual(expected.result);
    // Each call begins one. The shared ones must not become a fight over the counter.
    if (isRush) expect(seen.transactions).toBeLessThan(2 * programs.length + 10);
    return seen.result;
  }
  /** `PLAIN_RUNS` and `PLAIN_SEED` search further. */
  const search = (runs, seed) =>
    fc.assert(
      fc.asyncProperty(rounds, async (round) => void (await compare(round))),
      {
        numRuns: Number(process.env.PLAIN_RUNS ?? runs),
        seed: Number(process.env.PLAIN_SEED ?? seed),
        interruptAfterTimeLimit: 500_000,
        includeErrorInReport: true,
        endOnFailure: true,
      },
    );
  return { compare, search };
}
