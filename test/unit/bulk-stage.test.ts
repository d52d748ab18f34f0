import { describe, expect, it } from "@jest/globals";
import {
  applyRateLimit,
  type CautiousReplay,
  decideSending,
} from "../../mixins/operations/bulk/cautious-replay.ts";

const NOW = new Date("2026-01-01T12:00:00Z");
const stage = (fields: Partial<CautiousReplay>): CautiousReplay => ({
  rate: null,
  canary: null,
  stopAfterFailures: null,
  forgiven: 0,
  nextAt: null,
  ...fields,
});
const became = (open: number, replaying: number, resolved: number) => ({
  open,
  replaying,
  resolved,
});
const gate = (
  fields: Partial<CautiousReplay>,
  counts: ReturnType<typeof became>,
  progressAt = NOW,
) => decideSending(stage(fields), counts, progressAt, NOW);

describe("the gate of a careful replay", () => {
  it("lets the canary go, then nothing until it is handled, then all", () => {
    expect(gate({ canary: 3 }, became(0, 0, 0))).toEqual({ kind: "go", maxCount: 3 });
    expect(gate({ canary: 3 }, became(0, 2, 1)).kind).toBe("wait");
    expect(gate({ canary: 3 }, became(0, 0, 3))).toEqual({ kind: "go", maxCount: 100 });
  });

  it("pauses at the first failure of a canary, and tries another one when that is forgiven", () => {
    expect(gate({ canary: 3 }, became(1, 0, 2)).kind).toBe("pause");
    expect(gate({ canary: 3, forgiven: 1 }, became(1, 0, 2))).toEqual({
      kind: "go",
      maxCount: 1,
    });
  });

  it("pauses at the limit of failures, not before", () => {
    expect(gate({ stopAfterFailures: 5 }, became(4, 0, 0)).kind).toBe("go");
    expect(gate({ stopAfterFailures: 5 }, became(5, 0, 0)).kind).toBe("pause");
    expect(gate({ stopAfterFailures: 5, forgiven: 5 }, became(9, 0, 0)).kind).toBe("go");
  });

  it("keeps 500 under way at most where failures count, and pauses when nothing comes of them for an hour", () => {
    expect(gate({ stopAfterFailures: 5 }, became(0, 460, 0))).toEqual({
      kind: "go",
      maxCount: 40,
    });
    expect(gate({ stopAfterFailures: 5 }, became(0, 500, 0)).kind).toBe("wait");
    const before = new Date(NOW.getTime() - 3_700_000);
    expect(gate({ stopAfterFailures: 5 }, became(0, 500, 0), before).kind).toBe("pause");
  });

  it("gives a second's worth at a time and waits as long as that takes", () => {
    expect(gate({ rate: 7.5 }, became(0, 0, 0))).toEqual({ kind: "go", maxCount: 7 });
    const { nextAt } = applyRateLimit(stage({ rate: 0.1 }), 1, NOW);
    expect(nextAt).toEqual(new Date(NOW.getTime() + 10_000));
    expect(gate({ rate: 0.1, nextAt }, became(0, 0, 0))).toEqual({
      kind: "wait",
      until: nextAt,
    });
  });
});
