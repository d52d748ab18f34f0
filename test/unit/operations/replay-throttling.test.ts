/** Tests how a bulk replay of dead letters is throttled by canaries, a failure limit and a rate limit. */
import { describe, expect, it } from "@jest/globals";
import {
  applyRateLimit,
  type CautiousReplay,
  decideSending,
} from "../../../mixins/extras/operations/bulk/cautious-replay.ts";

const NOW = new Date("2026-01-01T12:00:00Z");
const replayOptions = (fields: Partial<CautiousReplay>): CautiousReplay => ({
  rate: null,
  canary: null,
  stopAfterFailures: null,
  forgiven: 0,
  nextAt: null,
  ...fields,
});
const outcomes = (open: number, replaying: number, resolved: number) => ({
  open,
  replaying,
  resolved,
});
const decide = (
  fields: Partial<CautiousReplay>,
  counts: ReturnType<typeof outcomes>,
  progressAt = NOW,
) => decideSending(replayOptions(fields), counts, progressAt, NOW);

describe("throttling of a bulk replay", () => {
  it("sends the canary messages first, and the rest only after they have been handled", () => {
    expect(decide({ canary: 3 }, outcomes(0, 0, 0))).toEqual({ kind: "go", maxCount: 3 });
    expect(decide({ canary: 3 }, outcomes(0, 2, 1)).kind).toBe("wait");
    expect(decide({ canary: 3 }, outcomes(0, 0, 3))).toEqual({
      kind: "go",
      maxCount: 100,
    });
  });

  it("pauses when a canary message fails, and sends another canary once the operator accepts the failure", () => {
    expect(decide({ canary: 3 }, outcomes(1, 0, 2)).kind).toBe("pause");
    expect(decide({ canary: 3, forgiven: 1 }, outcomes(1, 0, 2))).toEqual({
      kind: "go",
      maxCount: 1,
    });
  });

  it("pauses exactly when the failure limit is reached", () => {
    expect(decide({ stopAfterFailures: 5 }, outcomes(4, 0, 0)).kind).toBe("go");
    expect(decide({ stopAfterFailures: 5 }, outcomes(5, 0, 0)).kind).toBe("pause");
    expect(decide({ stopAfterFailures: 5, forgiven: 5 }, outcomes(9, 0, 0)).kind).toBe(
      "go",
    );
  });

  it("with a failure limit, keeps at most 500 replays in flight, and pauses after an hour without progress", () => {
    expect(decide({ stopAfterFailures: 5 }, outcomes(0, 460, 0))).toEqual({
      kind: "go",
      maxCount: 40,
    });
    expect(decide({ stopAfterFailures: 5 }, outcomes(0, 500, 0)).kind).toBe("wait");
    const before = new Date(NOW.getTime() - 3_700_000);
    expect(decide({ stopAfterFailures: 5 }, outcomes(0, 500, 0), before).kind).toBe(
      "pause",
    );
  });

  it("with a rate limit, sends one second's quota at a time and waits accordingly", () => {
    expect(decide({ rate: 7.5 }, outcomes(0, 0, 0))).toEqual({ kind: "go", maxCount: 7 });
    const { nextAt } = applyRateLimit(replayOptions({ rate: 0.1 }), 1, NOW);
    expect(nextAt).toEqual(new Date(NOW.getTime() + 10_000));
    expect(decide({ rate: 0.1, nextAt }, outcomes(0, 0, 0))).toEqual({
      kind: "wait",
      until: nextAt,
    });
  });
});
