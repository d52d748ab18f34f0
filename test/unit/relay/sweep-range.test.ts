/** Tests which range of the outbox the relay's sweep, its search for unpublished rows, has to read. */
import { describe, expect, it } from "@jest/globals";
import { sweep } from "../../../mixins/relay/sweep.ts";
import {
  CommitHorizon,
  computeFinishedUpTo,
  LONGEST_TRANSACTION_MS,
  SweepRange,
} from "../../../mixins/relay/sweep-range.ts";

const finishedRow = (arrived: bigint) => ({ arrived, isFinished: true });
const unfinishedRow = (arrived: bigint) => ({ arrived, isFinished: false });

describe("computeFinishedUpTo", () => {
  it.each([
    ["stays where nothing has arrived", [], 3n],
    ["is that of the last row", [finishedRow(4n), finishedRow(6n)], 6n],
    [
      "stops before a row without a result",
      [finishedRow(4n), unfinishedRow(5n), finishedRow(6n)],
      4n,
    ],
    [
      "stops before rows of the same time",
      [finishedRow(4n), finishedRow(5n), unfinishedRow(5n)],
      4n,
    ],
  ])("the time up to which all outbox rows are finished %s", (_, rows, expected) => {
    expect(computeFinishedUpTo(3n, rows)).toBe(expected);
  });
});

describe("CommitHorizon", () => {
  it("the horizon lags behind the cluster time by the maximum transaction duration", () => {
    const horizon = new CommitHorizon();
    expect(horizon.advance(0, 100n)).toBeUndefined();
    expect(horizon.advance(LONGEST_TRANSACTION_MS - 1, 200n)).toBeUndefined();
    expect(horizon.advance(LONGEST_TRANSACTION_MS, 300n)).toBe(100n);
    expect(horizon.advance(2 * LONGEST_TRANSACTION_MS, 400n)).toBe(300n);
  });

  it("does not advance early when the server's clock jumps forward", () => {
    const horizon = new CommitHorizon();
    horizon.advance(0, 100n);
    horizon.advance(1_000, 3_600_000n);
    expect(horizon.advance(LONGEST_TRANSACTION_MS, 3_600_001n)).toBe(100n);
  });
});

describe("start position of a sweep (a search for unpublished rows)", () => {
  const createRange = () => new SweepRange(new CommitHorizon(), () => 0, true);

  it("a sweep continues where the last one stopped, unless a full rescan is requested", () => {
    const sweepRange = createRange();
    expect(sweepRange.begin("a", 5n, 1n).after).toBe(5n);
    sweepRange.requestRescan();
    const fullScan = sweepRange.begin("a", 5n, 1n);
    expect(fullScan.after).toBe(1n);
    fullScan.done();
    expect(sweepRange.begin("a", 5n, 1n).after).toBe(5n);
  });

  it("a sweep during which the change stream lost its position does not count as the full rescan", () => {
    const sweepRange = createRange();
    const { done } = sweepRange.begin("a", 5n, 1n);
    sweepRange.requestRescan();
    done();
    expect(sweepRange.begin("a", 5n, 1n).after).toBe(1n);
  });

  it.each([
    ["goes on there", 100n, 30n],
    ["begins anew if the position is in the future: it was another cluster's", 10n, 0n],
  ])("given a stored position, the sweep %s", (_, time, after) => {
    const steps = sweep({
      databases: ["a"],
      range: createRange(),
      isKnown: () => false,
      shouldContinue: () => true,
    });
    steps.next();
    steps.next(time);
    steps.next([]);
    const { value } = steps.next({ verified: 20n, read: 30n });
    expect(value).toMatchObject({ do: "scan", after });
  });
});
