/**
 * Runs programs with and without the option `plain`, which turns off the library's optimisations. Both runs must
 * produce the same data, events, responses, dead letters and failed jobs. So must a run on `isolate`, which has no
 * RabbitMQ.
 */
import { expect } from "@jest/globals";
import * as fc from "fast-check";
import { BatchBackoff } from "../../../mixins/consumer/batching/batch-backoff.ts";
import { checkExpected, findTenant } from "./expected.ts";
import { rounds } from "./generate.ts";
import { openStage } from "./stage.ts";

/**
 * Returns a function that resets the consumers' batch backoff. All programs share one handler, so a round that makes
 * its consumer stop batching would otherwise disable batches in later rounds.
 */
function watchBackoff(defer) {
  const backoffs = new Set();
  const { ended } = BatchBackoff.prototype;
  BatchBackoff.prototype.ended = function (error) {
    backoffs.add(this);
    ended.call(this, error);
  };
  defer(() => {
    BatchBackoff.prototype.ended = ended;
  });
  return () => {
    for (const backoff of backoffs) Object.assign(backoff, new BatchBackoff());
  };
}

const isEvent = (program) => program.way !== "job" && !findTenant(program);

export async function openComparison(defer) {
  const resetBackoff = watchBackoff(defer);
  const [plain, optimised, isolated] = await Promise.all(
    ["plain", "optimised", "isolated"].map((mode) => openStage(defer, mode)),
  );
  /** @param isolates whether the programs also run on `isolate`. By default only those with events do, to save time */
  async function compare({ programs, isRush }, isolates = programs.some(isEvent)) {
    resetBackoff();
    const [expected, actual, inMemory] = await Promise.all([
      plain(programs),
      optimised(programs),
      isolates && isolated(programs),
    ]);
    checkExpected(programs, actual.result);
    expect(actual.result).toEqual(expected.result);
    if (inMemory)
      expect({ isolated: inMemory.result }).toEqual({ isolated: expected.result });
    // Each call starts one transaction. The limit checks that shared commits don't cause many retries by conflicting on
    // the counter.
    if (isRush) expect(actual.transactions).toBeLessThan(2 * programs.length + 10);
    return actual.result;
  }
  /** Compares random rounds of programs. Set `PLAIN_RUNS` and `PLAIN_SEED` to try more. */
  const search = (runs, seed) =>
    fc.assert(
      fc.property(rounds, async (round) => void (await compare(round, true))),
      {
        numRuns: Number(process.env.PLAIN_RUNS ?? runs),
        seed: Number(process.env.PLAIN_SEED ?? seed),
        noDefaultPlugins: true,
        plugins: [
          fc.interruptAfterTimeLimit(500_000),
          fc.defaultReporter({ includeErrorInReport: true }),
        ],
        endOnFailure: true,
      },
    );
  return { compare, search };
}
