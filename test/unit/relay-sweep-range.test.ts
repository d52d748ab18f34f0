import { describe, expect, it } from "@jest/globals";
import { sweep } from "../../mixins/relay/sweep.ts";
import {
  CommitHorizon,
  computeFinishedUpTo,
  LONGEST_TRANSACTION_MS,
  SweepRange,
} from "../../mixins/relay/sweep-range.ts";

const settled = (arrived: bigint) => ({ arrived, isFinished: true });
const open = (arrived: bigint) => ({ arrived, isFinished: false });

describe("the time up to which an outbox is settled", () => {
  it.each([
    ["stays where nothing has arrived", [], 3n],
    ["is that of the last row", [settled(4n), settled(6n)], 6n],
    ["stops before a row without a result", [settled(4n), open(5n), settled(6n)], 4n],
    ["stops before rows of the same time", [settled(4n), settled(5n), open(5n)], 4n],
  ])("%s", (_, rows, expected) => {
    expect(computeFinishedUpTo(3n, rows)).toBe(expected);
  });
});

describe("the horizon", () => {
  it("follows the cluster's time by the longest transaction", () => {
    const horizon = new CommitHorizon();
    expect(horizon.advance(0, 100n)).toBeUndefined();
    expect(horizon.advance(LONGEST_TRANSACTION_MS - 1, 200n)).toBeUndefined();
    expect(horizon.advance(LONGEST_TRANSACTION_MS, 300n)).toBe(100n);
    expect(horizon.advance(2 * LONGEST_TRANSACTION_MS, 400n)).toBe(300n);
  });

  it("is not moved by a server's clock that jumps forward", () => {
    const horizon = new CommitHorizon();
    horizon.advance(0, 100n);
    horizon.advance(1_000, 3_600_000n);
    expect(horizon.advance(LONGEST_TRANSACTION_MS, 3_600_001n)).toBe(100n);
  });
});

describe("the sweep's position", () => {
  const range = () => new SweepRange(new CommitHorizon(), () => 0, true);

  it("is where the last sweep has stopped, until everything has to be read again", () => {
    const reading = range();
    expect(reading.begin("a", 5n, 1n).after).toBe(5n);
    reading.startOver();
    const again = reading.begin("a", 5n, 1n);
    expect(again.after).toBe(1n);
    again.done();
    expect(reading.begin("a", 5n, 1n).after).toBe(5n);
  });

  it("does not count a reading during which the change stream has lost its position", () => {
    const reading = range();
    const { done } = reading.begin("a", 5n, 1n);
    reading.startOver();
    done();
    expect(reading.begin("a", 5n, 1n).after).toBe(1n);
  });

  it.each([
    ["goes on there", 100n, 30n],
    ["begins anew if the position is in the future: it was another cluster's", 10n, 0n],
  ])("%s", (_, time, after) => {
    const steps = sweep({
      databases: ["a"],
      range: range(),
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
